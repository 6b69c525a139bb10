SELECT auction, bidder, price, ts, label FROM bid JOIN 'tables/side.csv' ON auction % 10000 = id
