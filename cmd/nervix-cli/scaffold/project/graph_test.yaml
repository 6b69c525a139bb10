tests:
  - name: each tenant has a total of its own
    in:
      - {tenant: acme, amount: 120}
      - {tenant: globex, amount: 5}
      - {tenant: acme, amount: 30}
    out:
      totals:
        - {tenant: acme, amount: 120, sum: 120}
        - {tenant: globex, amount: 5, sum: 5}
        - {tenant: acme, amount: 30, sum: 150}

  - name: a negative amount fails alone
    in:
      - {tenant: acme, amount: -1}
      - {tenant: acme, amount: 2}
    out:
      totals:
        - {tenant: acme, amount: 2, sum: 2}
    errors: [guest_refusal]
