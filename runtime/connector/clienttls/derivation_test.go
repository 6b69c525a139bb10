package clienttls

import (
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

func TestCraftedKeysAreRefused(t *testing.T) {
	der := func(value any) []byte {
		encoded, err := asn1.Marshal(value)
		require.NoError(t, err)
		return encoded
	}
	algorithm := func(id asn1.ObjectIdentifier, parameters any) any {
		return pkix.AlgorithmIdentifier{Algorithm: id, Parameters: asn1.RawValue{FullBytes: der(parameters)}}
	}
	pbkdf2, pbes2 := asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 5, 12}, asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 5, 13}
	aes, salt := algorithm(asn1.ObjectIdentifier{2, 16, 840, 1, 101, 3, 4, 1, 42}, make([]byte, 16)), []byte("salt")
	settings := connector.SettingsOf(&revision.Client{Settings: []revision.Setting{{Key: "password", Value: "p"}}})
	open := func(derivation any, size int) error {
		key := der([]any{algorithm(pbes2, []any{derivation, aes}), make([]byte, size)})
		_, err := decrypt(settings, "password", "key", pem.EncodeToMemory(&pem.Block{Type: encryptedKey, Bytes: key}))
		return err
	}
	require.ErrorContains(t, open(algorithm(pbkdf2, []any{salt, int64(1) << 40}), 32), "too much work")
	require.ErrorContains(t, open(algorithm(oidScrypt, []any{salt, 1 << 30, 8, 1}), 32), "too much work")
	require.ErrorContains(t, open(algorithm(oidScrypt, []any{salt, 1 << 10, 8, 1}), 32), "does not open")
	require.ErrorContains(t, open(algorithm(pbkdf2, []any{salt, 2048}), 31), "does not open")
}
