SELECT date_trunc('day', ts)::TIMESTAMP AS since,
  count(*) AS bids,
  count(*) FILTER (price < 10000) AS low_bids,
  count(*) FILTER (price BETWEEN 10000 AND 999999) AS middle_bids,
  count(*) FILTER (price >= 1000000) AS high_bids,
  auction, min(price) AS lowest, max(price) AS highest, avg(price) AS mean, sum(price) AS total
FROM bid GROUP BY ALL
