SELECT auction, bidder, ts, extra, 0.908::DOUBLE * price AS price, length(extra) - length(replace(extra, 'c', '')) AS letters,
  CASE WHEN date_part('hour', ts) BETWEEN 8 AND 18 THEN 'day'
    WHEN date_part('hour', ts) NOT BETWEEN 7 AND 19 THEN 'night' ELSE 'other' END AS shift
FROM bid WHERE 0.908::DOUBLE * price BETWEEN 1000000 AND 50000000
