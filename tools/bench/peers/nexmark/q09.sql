SELECT auction, item, bidder, price FROM bid JOIN auction a ON auction = id AND bid.ts BETWEEN a.ts AND expires
QUALIFY row_number() OVER (PARTITION BY auction ORDER BY price DESC, bid.ts) = 1
