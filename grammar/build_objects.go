package grammar

import (
	"strings"

	"nervix/generated/model"
	"nervix/generated/nspl"
)

// objectSink is what the rules of TO PARQUET and TO LINES share.
type objectSink interface {
	ObjectPlace() nspl.IObjectPlaceContext
	PartitionBy() nspl.IPartitionByContext
	Compression() nspl.ICompressionContext
	CommitPolicy() nspl.ICommitPolicyContext
}

func (b rowSinks) VisitParquetSink(sink nspl.IParquetSinkContext) model.Sink {
	result := &model.ParquetSink{Values: b.build.values(b.path, sink.ValuesMap()), Retry: b.policy}
	result.Storage, result.Client = b.build.objectStorage(b.path, sink.ObjectPlace())
	of, compression := filled(b.build, sink.Compression(), &nspl.DefaultParquetCompression)
	result.Objects = b.build.objects(b.path, sink, of.compression(b.path, compression))
	return result
}

func (b codecSinks) VisitLinesSink(sink nspl.ILinesSinkContext) model.Sink {
	result := &model.LinesSink{Retry: b.build.requestRetry(b.path, sink.RequestMode())}
	result.Storage, result.Client = b.build.objectStorage(b.path, sink.ObjectPlace())
	of, compression := filled(b.build, sink.Compression(), &nspl.DefaultLinesCompression)
	result.Objects = b.build.objects(b.path, sink, of.compression(b.path, compression))
	return result
}

func (b *builder) objectStorage(path string, tree nspl.IObjectPlaceContext) (storage model.ObjectStorage, client string) {
	switch at := join(path, "storage"); {
	case b.flag(at, tree.GCS()):
		storage = model.ObjectStorageGcs
	case b.flag(at, tree.AZURE_BLOB()):
		storage = model.ObjectStorageAzureBlob
	case b.flag(at, tree.FOLDER()):
		storage = model.ObjectStorageFolder
	}
	return storage, b.folded(join(path, "client"), tree.ClientRef())
}

func (b *builder) compression(path string, tree nspl.ICompressionContext) model.Compression {
	b.mark(join(path, "objects.compression"), tree)
	compression, _ := model.ParseCompression(strings.ToUpper(b.tokenText(tree.GetStop())))
	return compression
}

func (b *builder) objects(path string, tree objectSink, compression model.Compression) model.Objects {
	path = join(path, "objects")
	location := tree.ObjectPlace().QUOTED()
	b.markToken(join(path, "location"), location)
	result := model.Objects{
		Location: b.unquoted(location.GetSymbol()), Compression: compression, Commit: b.commitPolicy(join(path, "commit"), tree.CommitPolicy()),
	}
	if partitions := tree.PartitionBy(); partitions != nil {
		b.mark(join(path, "partitions"), partitions)
		result.Partitions = b.valueItems(path, "partitions", partitions.AllValueItem())
	}
	return result
}
