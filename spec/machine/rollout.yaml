machine: rollout
doc: How far the leader has come with one domain. It keeps this in memory, for one tenure.
initial: QUEUED
states:
  - {name: QUEUED, doc: "The tenure has begun, and other domains come up first."}
  - {name: PREPARING, doc: "The nodes drain what must end, and build the committed revision. No new source delivers."}
  - {name: ACTIVATING, doc: "All nodes are prepared, and start their sources."}
  - {name: SETTLED, doc: "The last installation has succeeded or failed. Nothing is under way."}
events:
  - {name: BEGIN, doc: "The schedule has changed, a command waits, a node lacks the domain, missing content has arrived, a failed build is due again, or the domain has its turn to come up."}
  - {name: PREPARED, doc: "Every live node has built the revision of a running domain, or of one whose partitions are being split."}
  - {name: REPEAT, doc: "The schedule or the nodes have changed during the installation."}
  - {name: END, doc: "All nodes have finished, or one has failed."}
transitions:
  - {from: [QUEUED, SETTLED], event: BEGIN, to: PREPARING}
  - {from: [PREPARING], event: PREPARED, to: ACTIVATING, basis: [CC-082]}
  - {from: [PREPARING, ACTIVATING], event: REPEAT, to: PREPARING}
  - {from: [PREPARING, ACTIVATING], event: END, to: SETTLED, effect: "a waiting command gets the result"}
