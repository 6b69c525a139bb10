tests:
  - name: large orders pass
    in:
      orders_in:
        - {tenant: acme, item: chair, amount: 120, card: "4111"}
        - {tenant: acme, item: lamp, amount: 30, card: "4111"}
        - '{"tenant": 1}'
    out:
      large_orders:
        - {tenant: acme, item: CHAIR, amount: 120}
    ignore: [card]
    errors: [field_type]

  - name: the junction alone, step by step
    node: large
    steps:
      - at: 2026-01-01T10:00:00Z
        in: {orders: [{tenant: acme, item: desk, amount: 100, card: x}]}
        out: {large_orders: []}
      - after: 5m
        in: {orders: [{tenant: acme, item: desk, amount: 100.5, card: x}]}
        out: {large_orders: [{tenant: acme, item: desk, amount: 100.5, card: x}]}
