SELECT a.id, name, city, region FROM auction a JOIN person p ON seller = p.id WHERE category = 10 AND region IN ('OR', 'ID', 'CA')
