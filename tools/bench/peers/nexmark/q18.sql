SELECT * FROM bid QUALIFY row_number() OVER (PARTITION BY auction, bidder ORDER BY ts DESC) = 1
