SELECT DISTINCT seller, name, time_bucket(INTERVAL 10 SECOND, p.ts) AS since
FROM auction a JOIN person p ON seller = p.id AND time_bucket(INTERVAL 10 SECOND, a.ts) = time_bucket(INTERVAL 10 SECOND, p.ts)
