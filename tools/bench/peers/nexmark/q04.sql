SELECT category, avg(price) AS price
FROM (SELECT id, category, max(price) AS price FROM bid JOIN auction a ON auction = id AND bid.ts BETWEEN a.ts AND expires GROUP BY ALL) GROUP BY ALL
