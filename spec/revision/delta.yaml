package: revision
structs:
  - name: Unchanged
    doc: The digests are equal.
    fields: []
  - name: Install
    doc: No applied predecessor; the revision is built in full.
    fields: []
  - name: DynamicNode
    doc: A node whose hot-applicable values differ.
    fields: [{name: Node, type: Identity, doc: The node.}]
  - name: Dynamic
    doc: Only hot-applicable aspects differ; buffers and branch state stay.
    fields: [{name: Nodes, type: "[]DynamicNode", doc: Nodes with a new plan identity.}]
  - name: EntitySwap
    doc: Nodes were added, removed or changed in structure.
    fields:
      - {name: Added, type: "[]Identity", doc: New nodes.}
      - {name: Changed, type: "[]Identity", doc: Replaced nodes.}
      - {name: Removed, type: "[]Identity", doc: Ended nodes.}
      - {name: Dynamic, type: "[]Identity", doc: "Nodes that only take a new plan identity, between batches."}
      - {name: GateRelays, type: "[]string", doc: Relays whose admission is closed during the swap.}
      - {name: Purges, type: "[]Identity", doc: Nodes whose state starts empty.}
  - name: Lifecycle
    doc: The status or start version differs.
    fields: [{name: Mode, type: BuildMode, doc: Desired mode.}]
  - name: Rebuild
    doc: A domain-level aspect differs, or a narrower change could not be applied.
    fields: [{name: Recovery, type: bool, doc: Whether this widens a failed narrower change (EP-074).}]
  - name: Teardown
    doc: The domain was removed.
    fields: []
  - name: ExecutionDelta
    doc: Typed instructions from an applied revision to the desired one (EP-072).
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: ClusterRevision, type: u64, doc: Published revision.}
      - {name: PredecessorDigest, type: bytes, doc: Applied digest that the delta was planned against.}
      - {name: DesiredDigest, type: bytes, doc: Digest of the desired revision.}
      - {name: Change, type: Change, doc: What to do.}
      - {name: HandedOver, type: "[]Identity", doc: "Nodes whose living owner hands them to another. Empty in a cluster of release 2, whose members make no waits for that."}
unions:
  - {name: Change, doc: Kinds of change., variants: [Unchanged, Install, Dynamic, EntitySwap, Lifecycle, Rebuild, Teardown]}
