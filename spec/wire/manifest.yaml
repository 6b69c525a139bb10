package: manifest
part_of: record
doc: |
  The list of the files of a resource version. Clients need it for uploads and archives, and need none of
  the other records.
roots: [Manifest]
structs:
  - name: Manifest
    doc: The files of a resource version, by path.
    fields: [{name: Files, type: "[]ManifestFile", doc: In the order of their paths.}]
  - name: ManifestFile
    doc: One file of a resource version.
    fields:
      - {name: Path, type: string, doc: "Relative and clean, with slashes."}
      - {name: Size, type: u64, doc: Bytes.}
      - {name: SHA256, type: bytes, doc: Digest of its content.}
