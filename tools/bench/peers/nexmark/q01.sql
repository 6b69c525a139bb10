SELECT auction, bidder, ts, extra, 0.908::DOUBLE * price AS price FROM bid
