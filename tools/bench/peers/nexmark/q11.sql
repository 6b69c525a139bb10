SELECT bidder, count(*) AS bids, min(ts) AS since, max(ts) + INTERVAL 10 SECOND AS till FROM (
  SELECT *, count(*) FILTER (pause >= INTERVAL 10 SECOND) OVER (PARTITION BY bidder ORDER BY ts) AS visit
  FROM (SELECT bidder, ts, ts - lag(ts) OVER (PARTITION BY bidder ORDER BY ts) AS pause FROM bid)
) GROUP BY bidder, visit
