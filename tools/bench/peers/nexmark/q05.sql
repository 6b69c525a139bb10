SELECT auction, pane - to_seconds(back) AS since, sum(n)::BIGINT AS bids
FROM (SELECT auction, time_bucket(INTERVAL 2 SECOND, ts) AS pane, count(*) AS n FROM bid GROUP BY ALL), range(0, 10, 2) steps(back)
GROUP BY auction, since QUALIFY row_number() OVER (PARTITION BY since ORDER BY bids DESC, auction) = 1
