SELECT arg_max(auction, price) AS auction, arg_max(bidder, price) AS bidder, arg_max(ts, price) AS ts, max(price) AS price
FROM bid GROUP BY time_bucket(INTERVAL 10 SECOND, ts)
