SELECT bid.*, item, seller, expires FROM bid JOIN auction a ON auction = id WHERE category = 10
