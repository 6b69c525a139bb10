// Package lake holds the sinks that write files: Parquet and lines as plain objects, and Iceberg tables.
//
// The emitter stages the rows and gives them over as the parts of one commit. A sink encodes them once, keeps the files
// until they are stored, and derives from the commit's identity whether an earlier attempt has succeeded. It creates no
// bucket and no table, and deletes nothing: a file of a commit whose outcome is unknown may be in use.
//
// Package storage moves the bytes. iceberg-go supplies schemas, transforms and manifests; the calls to the catalogue are here.
//
// Main types: Folders. Main functions: OpenIceberg, CheckIceberg, CheckCatalog, CheckObjects.
package lake
