package mongodbtest

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

// Server is a running server with the user and the database of package tabletest. It has no Query.
type Server struct {
	*tabletest.Database
	Client *mongo.Client
}

// Need skips a test if no server can be had.
func Need(t testing.TB) (program string) {
	if program = os.Getenv("MONGOD"); program == "" {
		t.Skip("make mongodb installs MongoDB and tests against it")
	}
	return program
}

// Start runs a server until the test ends. It presents the certificate of a directory with ca.crt, tls.crt and tls.key.
func Start(t testing.TB, certificates string) *Server {
	home := t.TempDir()
	require.NoError(t, os.WriteFile(home+"/members", []byte("thekeyofthemembers"), 0o600))
	command := []string{"--keyFile", home + "/members"}
	if certificates != "" {
		chain, err := os.ReadFile(certificates + "/tls.crt")
		require.NoError(t, err)
		key, err := os.ReadFile(certificates + "/tls.key")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(home+"/tls.pem", slices.Concat(chain, key), 0o600))
		command = append(command, "--tlsMode", "allowTLS", "--tlsCertificateKeyFile", home+"/tls.pem", "--tlsCAFile", certificates+"/ca.crt")
	}
	s := startReplicaSet(t, command...)
	s.Admin(t, `{"createUser": "`+tabletest.User+`", "pwd": "`+tabletest.Password+`", "roles": ["root"]}`)
	s.Client = connect(t, s.URL(s.Address))
	return s
}

// StartSharded runs a mongos without logins, whose config server is also its only shard.
func StartSharded(t testing.TB) *Server {
	s := start(t, filepath.Join(filepath.Dir(Need(t)), "mongos"), "--configdb", "rs0/"+startReplicaSet(t, "--configsvr").Address)
	s.Admin(t, `{"transitionFromDedicatedConfigServer": 1}`)
	return s
}

func start(t testing.TB, command ...string) *Server {
	address, port := servertest.Address(t)
	command = append(command, "--bind_ip", "127.0.0.1", "--port", port, "--nounixsocket",
		"--setParameter", "enableTestCommands=1", "--setParameter", "diagnosticDataCollectionEnabled=false")
	s := &Server{Database: &tabletest.Database{Server: servertest.New(t, address, command...), Scheme: "mongodb", Address: address}}
	s.Crash = s.Kill
	s.Start()
	s.Client = connect(t, "mongodb://"+address+"/?directConnection=true")
	return s
}

func startReplicaSet(t testing.TB, flags ...string) *Server {
	s := start(t, append([]string{Need(t), "--dbpath", t.TempDir(), "--replSet", "rs0", "--wiredTigerCacheSizeGB", "0.25"}, flags...)...)
	s.Admin(t, `{"replSetInitiate": {"_id": "rs0", "members": [{"_id": 0, "host": "`+s.Address+`"}]}}`)
	anonymous := s.Client.Database("admin")
	s.Ready = func() bool {
		answer, err := anonymous.RunCommand(context.Background(), bson.D{{Key: "hello", Value: 1}}).Raw()
		return err == nil && answer.Lookup("isWritablePrimary").Boolean()
	}
	require.Eventually(t, s.Ready, time.Minute, 20*time.Millisecond)
	return s
}

func connect(t testing.TB, uri string) *mongo.Client {
	client, err := mongo.Connect(options.Client().ApplyURI(uri).SetTimeout(time.Minute))
	require.NoError(t, err)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = client.Disconnect(ctx) // the server may be gone
	})
	return client
}

// URL is the addr of a client that reaches the server at an address, and at no other.
func (s *Server) URL(address string) string {
	return "mongodb://" + url.UserPassword(tabletest.User, tabletest.Password).String() + "@" + address + "/?directConnection=true"
}

// Admin runs a command in extended JSON on the database admin.
func (s *Server) Admin(t testing.TB, command string) { s.run(t, "admin", command) }

// Run runs a command in extended JSON on the database of the collections.
func (s *Server) Run(t testing.TB, command string) { s.run(t, tabletest.Name, command) }

func (s *Server) run(t testing.TB, database, text string) {
	var command bson.D
	require.NoError(t, bson.UnmarshalExtJSON([]byte(text), false, &command))
	require.NoError(t, s.Client.Database(database).RunCommand(context.Background(), command).Err(), text)
}

// Collection makes one of a new name, with a unique index on each of some fields.
func (s *Server) Collection(t testing.TB, unique ...string) string {
	name := s.NewName()
	s.Run(t, `{"create": "`+name+`"}`)
	for _, field := range unique {
		s.Run(t, `{"createIndexes": "`+name+`", "indexes": [{"key": {"`+field+`": 1}, "name": "`+field+`", "unique": true}]}`)
	}
	return name
}

// Find returns the documents of a collection in the order of their insertion, without _id.
func (s *Server) Find(t testing.TB, collection string) (found []bson.Raw) {
	ctx := context.Background()
	cursor, err := s.Client.Database(tabletest.Name).Collection(collection).Find(ctx, bson.D{}, options.Find().SetProjection(bson.M{"_id": 0}))
	require.NoError(t, err)
	require.NoError(t, cursor.All(ctx, &found))
	return found
}

// Documents is Find in relaxed extended JSON.
func (s *Server) Documents(t testing.TB, collection string) (texts []string) {
	for _, document := range s.Find(t, collection) {
		text, err := bson.MarshalExtJSON(document, false, false)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	return texts
}
