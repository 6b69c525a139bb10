SELECT date_trunc('day', ts)::TIMESTAMP AS since,
  count(*) AS bids,
  count(*) FILTER (price < 10000) AS low_bids,
  count(*) FILTER (price BETWEEN 10000 AND 999999) AS middle_bids,
  count(*) FILTER (price >= 1000000) AS high_bids,
  count(DISTINCT bidder) AS bidders,
  count(DISTINCT bidder) FILTER (price < 10000) AS low_bidders,
  count(DISTINCT bidder) FILTER (price BETWEEN 10000 AND 999999) AS middle_bidders,
  count(DISTINCT bidder) FILTER (price >= 1000000) AS high_bidders,
  count(DISTINCT auction) AS auctions,
  count(DISTINCT auction) FILTER (price < 10000) AS low_auctions,
  count(DISTINCT auction) FILTER (price BETWEEN 10000 AND 999999) AS middle_auctions,
  count(DISTINCT auction) FILTER (price >= 1000000) AS high_auctions
FROM bid GROUP BY ALL
