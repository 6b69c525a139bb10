package nodestate

import (
	"encoding/binary"
	"errors"
)

// Claim gives the places under a name to the domain that was created at the cluster revision born and still exists at
// the revision now. What was claimed before it was born, or never, is a dropped namesake's and is forgotten. A domain
// of release 1 has born 0 and keeps everything. It fails with failure.StoreRead or failure.StoreWrite.
func (s *Store) Claim(domain string, born, now uint64) error {
	s.claiming.Lock()
	defer s.claiming.Unlock()
	key := domainKey(spaceClaims, domain)
	claim, err := s.db.Get(key)
	if err != nil {
		return err
	}
	switch claimed, _ := binary.Uvarint(claim); {
	case claimed < born:
		if err := s.PurgeDomain(domain); err != nil {
			return err
		}
	case claim != nil:
		return nil
	}
	batch := s.db.NewBatch()
	batch.Set(key, binary.AppendUvarint(nil, now))
	return written("the claim of domain '"+domain+"'", batch.Commit())
}

// Knows reports whether a domain of that name has claimed its places. A store that cannot be read counts as knowing.
func (s *Store) Knows(domain string) bool {
	claim, err := s.db.Get(domainKey(spaceClaims, domain))
	return claim != nil || err != nil
}

// Release forgets every domain for which gone reports true. Its second argument is a cluster revision at which the
// owner of the state existed. It fails with failure.StoreRead or failure.StoreWrite.
func (s *Store) Release(gone func(domain string, claimed uint64) bool) error {
	s.claiming.Lock()
	defer s.claiming.Unlock()
	var domains []string
	prefix := []byte{spaceClaims}
	err := s.db.Scan(prefix, after(prefix), func(key, value []byte) bool {
		_, length := binary.Uvarint(key[1:])
		claimed, _ := binary.Uvarint(value)
		if domain := string(key[1+max(length, 0):]); gone(domain, claimed) {
			domains = append(domains, domain)
		}
		return true
	})
	for _, domain := range domains {
		err = errors.Join(err, s.PurgeDomain(domain))
	}
	return err
}
