# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package manifest. The list of the files of a resource version.
# Clients need it for uploads and archives, and need none of the other records.
@0xaea36ce3a7d193d3;

struct Manifest {
  # The files of a resource version, by path.
  files @0 :List(ManifestFile);
  # In the order of their paths.
}

struct ManifestFile {
  # One file of a resource version.
  path @0 :Text;
  # Relative and clean, with slashes.
  size @1 :UInt64;
  # Bytes.
  sha256 @2 :Data;
  # Digest of its content.
}
