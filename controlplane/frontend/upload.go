package frontend

import (
	"context"

	"nervix/controlplane/command"
	"nervix/controlplane/fileset"
	"nervix/controlplane/resource"
	"nervix/generated/failure"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/generated/statement"
)

// upload is the upload of a session that is not ended.
type upload struct {
	request command.Request
	content *resource.Upload
}

// BeginUpload implements session.Conversation. What was admitted under the reference before is
// answered at once; content that is on the node already is not asked for again.
func (c *conversation) BeginUpload(ctx context.Context, begin wire.BeginUpload) (wire.Result, error) {
	c.giveUp()
	manifest := &fileset.Manifest{}
	for i := range begin.Files {
		file := &begin.Files[i]
		manifest.Files = append(manifest.Files, fileset.ManifestFile{Path: file.Path, Size: file.Size, SHA256: file.Sha256})
	}
	result := wire.Result{Transaction: c.binding()}
	if err := c.valid(); err != nil {
		return result, err
	}
	store := c.server.Resources
	if err := store.Limits().Check(manifest); err != nil {
		return result, err
	}
	version, err := resource.Describe(manifest)
	if err != nil {
		return result, err
	}
	request := command.Request{
		Caller: c.caller(), Domain: begin.Domain, Reference: begin.Reference, Upload: &version,
		Item: command.Item{Statement: &statement.UploadResource{Name: begin.Resource}},
	}
	defer store.Hold(version.Root)()
	admitted, err := c.server.Commands.Uploadable(ctx, request)
	switch {
	case err != nil:
		return result, err
	case admitted != nil:
		return c.uploaded(admitted, nil)
	case store.Has(version.Root):
		return c.importVersion(ctx, request, version)
	}
	content, err := store.Begin(ctx, c.peer.User, manifest)
	if err != nil {
		return result, err
	}
	c.upload = &upload{request: request, content: content}
	result.WantsContent = true
	return result, nil
}

// UploadPart implements session.Conversation. A part that is refused gives the upload up.
func (c *conversation) UploadPart(ctx context.Context, part []byte) (wire.Result, error) {
	result := wire.Result{Transaction: c.binding()}
	if c.restore != nil {
		return result, c.restorePart(ctx, part)
	}
	if c.upload == nil {
		return result, &failure.UploadRefused{Reason: "no upload was begun"}
	}
	_, err := c.upload.content.Write(ctx, part)
	if err != nil {
		c.giveUp()
	}
	return result, err
}

// EndUpload implements session.Conversation.
func (c *conversation) EndUpload(ctx context.Context) (wire.Result, error) {
	if c.restore != nil {
		return c.endRestore(ctx)
	}
	if c.upload == nil {
		return wire.Result{Transaction: c.binding()}, &failure.UploadRefused{Reason: "no upload was begun"}
	}
	ended := c.upload
	defer c.server.Resources.Hold(ended.request.Upload.Root)()
	version, err := ended.content.Complete(ctx)
	c.giveUp()
	if err != nil {
		return wire.Result{Transaction: c.binding(), Reference: ended.request.Reference}, err
	}
	// Other nodes begin to fetch at the admission, and get only what was read back whole.
	if !c.server.Resources.Has(version.Root) {
		return c.uploaded(&command.Result{Reference: ended.request.Reference}, &failure.StoreWrite{Operation: "the content of a resource"})
	}
	return c.importVersion(ctx, ended.request, version)
}

// importVersion makes durable content a version.
func (c *conversation) importVersion(ctx context.Context, request command.Request, version record.ResourceVersion) (wire.Result, error) {
	if err := c.valid(); err != nil {
		return c.uploaded(nil, err)
	}
	version.Node, version.Created = c.server.Cluster().Self, c.server.now().UnixMilli()
	request.Upload = &version
	return c.uploaded(c.server.Commands.Execute(ctx, request))
}

func (c *conversation) uploaded(one *command.Result, err error) (wire.Result, error) {
	result := joined([]*command.Result{one})
	result.Transaction = c.binding()
	if one != nil {
		result.Reference = one.Reference
	}
	return result, err
}

// giveUp ends an upload or download that was begun; what was received is removed.
func (c *conversation) giveUp() {
	if c.restore != nil {
		c.restore.archive.Close()
		c.restore = nil
	}
	if c.download != nil {
		c.download.close()
		c.download = nil
	}
	if c.upload != nil {
		c.upload.content.Close()
		c.upload = nil
	}
}
