package postgres

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/clock"
)

// muchWAL is the retained WAL that earns a warning.
const muchWAL = 1 << 30

// slot is the state of the replication slot, and of what surrounds it.
type slot struct {
	exists, fits, invalid bool
	// holder is the process that reads it; 0 for none. ours tells that it has the name of this ingestor.
	holder             uint32
	ours               bool
	confirmed, flushed uint64
}

// start makes the connections, and starts the stream where the bookmark stands.
func (s *session) start(ctx context.Context) (err error) {
	limit, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	if s.bookmark == nil {
		if s.bookmark, err = loadBookmark(limit, s.config.Offsets, s.config.Raised); err != nil {
			return err
		}
		if s.resumes() && !s.rewinds() {
			s.config.Notices.Show("earlier gap", s.bookmark.current().Loss)
		}
		// Totals need not wait for a database that is down.
		if at := s.bookmark.current(); s.resumes() && !s.rewinds() && at.Publication == s.plan.Publication && !at.Loading {
			s.loaded()
		}
	}
	conn, err := pgconn.ConnectConfig(limit, s.queries)
	if err != nil {
		return unmet(err)
	}
	s.catalogue = &catalogue{conn: conn, timeout: s.timeout}
	if err := s.checkServer(ctx); err != nil {
		return err
	}
	found, err := s.claim(ctx)
	if err != nil {
		return err
	}
	replication, err := pgconn.ConnectConfig(limit, s.replication)
	if err != nil {
		return unmet(err)
	}
	taken, err := s.prepareStream(ctx, replication, found)
	if err != nil {
		disconnect(ctx, replication)
		return unmet(err)
	}
	s.backend = taken.PID
	if s.stream, err = startStream(ctx, taken.Conn, s.plan.Slot, s.plan.Publication, s.resume(found), s.timeout); err != nil {
		return err
	}
	// Whoever becomes the owner from now on has to end this stream, and then reads all that it has delivered before any chunk.
	if err := s.owns(ctx); err != nil {
		return err
	}
	return s.inspect(ctx)
}

// prepareStream saves where the stream begins, and takes its connection from the library.
func (s *session) prepareStream(ctx context.Context, conn *pgconn.PgConn, found slot) (*pgconn.HijackedConn, error) {
	if err := s.locate(ctx, conn, found); err != nil {
		return nil, err
	}
	if err := s.bookmark.save(ctx, s.timeout); err != nil {
		return nil, err
	}
	if err := conn.SyncConn(ctx); err != nil {
		return nil, err
	}
	return conn.Hijack()
}

// disconnect also waits for the library to cancel a statement that was given up.
func disconnect(ctx context.Context, conn *pgconn.PgConn) {
	limit, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	_ = conn.Close(limit) // the socket is closed in any case
	select {
	case <-conn.CleanupDone():
	case <-limit.Done():
	}
}

// unmet names the precondition that an error of a login or of a replication command stands for.
func unmet(err error) error {
	e, answered := errors.AsType[*pgconn.PgError](err)
	switch {
	case errors.Is(err, pgconn.ErrStandbyConnection):
		return unprepared("the server is a standby", "let addr name the primary server")
	case !answered:
	case e.Code == "42501" && e.Routine == "InitPostgres":
		return unprepared("the user lacks the REPLICATION privilege", "ALTER ROLE … REPLICATION, or on Amazon RDS GRANT rds_replication TO …")
	case e.Code == "53300" && strings.Contains(e.Message, "max_wal_senders"):
		return unprepared("no WAL sender is free", "raise max_wal_senders and restart the server")
	case e.Code == "53400":
		return unprepared("no replication slot is free", "drop one with pg_drop_replication_slot, or raise max_replication_slots and restart the server")
	case e.Code == "42601", e.Code == "08P01" && strings.Contains(e.Message, "startup parameter"):
		return pooled()
	}
	return err
}

func pooled() error {
	return unprepared("the connection leads through a pooler", "let addr name the server itself")
}

func (s *session) checkServer(ctx context.Context) error {
	row, err := s.catalogue.row(ctx, "SELECT current_setting('server_version_num'), current_setting('wal_level'), pg_backend_pid()")
	switch {
	case err != nil:
		return err
	case number(row[0]) < 150000:
		return unprepared("the server is older than PostgreSQL 15", "upgrade it")
	case string(row[1]) != "logical":
		return unprepared("wal_level is "+string(row[1]), "ALTER SYSTEM SET wal_level = logical, and restart the server; "+
			"on Amazon RDS set rds.logical_replication instead, and on Cloud SQL cloudsql.logical_decoding")
	case uint32(number(row[2])) != s.catalogue.conn.PID():
		return pooled()
	}
	s.version = number(row[0])
	return s.readPublication(ctx)
}

func (s *session) readPublication(ctx context.Context) error {
	rows, err := s.catalogue.query(ctx, "SELECT pubdelete, pubtruncate FROM pg_publication WHERE pubname = $1", s.plan.Publication)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return unprepared("publication '"+s.plan.Publication+"' does not exist", "CREATE PUBLICATION "+quote(s.plan.Publication)+" FOR TABLE …")
	}
	s.deletes, s.truncates = string(rows[0][0]) == "t", string(rows[0][1]) == "t"
	return nil
}

func (s *session) owns(ctx context.Context) error {
	limit, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	if s.config.Ownership != nil && !s.config.Ownership.Confirmed(limit) {
		return errors.New("the cluster does not confirm that this node owns the ingestor")
	}
	return nil
}

// claim returns the slot once nobody reads it. It gives the backend of an earlier session a moment to end.
func (s *session) claim(ctx context.Context) (slot, error) {
	for pause := 4 * time.Millisecond; ; pause *= 2 {
		found, err := s.readSlot(ctx)
		if err == nil {
			err = s.owns(ctx)
		}
		switch {
		case err != nil:
			return found, err
		case found.exists && !found.fits:
			return found, unprepared("slot '"+s.plan.Slot+"' belongs to another database or plugin", "give SLOT another name")
		case found.holder == 0:
			return found, nil
		case pause > s.interval/2:
			return found, unprepared(fmt.Sprintf("slot '%s' is in use by process %d", s.plan.Slot, found.holder),
				fmt.Sprintf("stop that reader, give SLOT another name, or SELECT pg_terminate_backend(%d)", found.holder))
		case found.ours && s.config.Ownership != nil:
			if _, err := s.catalogue.query(ctx, "SELECT pg_terminate_backend($1)", strconv.FormatUint(uint64(found.holder), 10)); err != nil {
				return found, err
			}
		}
		if !clock.Sleep(ctx, pause) {
			return found, context.Cause(ctx)
		}
	}
}

// The reason for an invalid slot, and all that concerns a failover, exist since version 17.
const slotQuery = `SELECT s.slot_name, s.plugin = 'pgoutput' AND s.database = current_database() AND NOT s.temporary,
	s.wal_status = 'lost' OR to_jsonb(s) ->> 'invalidation_reason' IS NOT NULL, s.active_pid,
	(SELECT application_name = $2 FROM pg_stat_get_activity(s.active_pid) WHERE s.active_pid IS NOT NULL), s.confirmed_flush_lsn, s.restart_lsn,
	pg_current_wal_flush_lsn(), current_setting('max_slot_wal_keep_size'), current_setting('synchronous_standby_names'),
	EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT temporary), to_jsonb(s) ->> 'failover',
	current_setting('synchronized_standby_slots', true) = '',
	(SELECT min(slot_name::text) FROM pg_replication_slots WHERE NOT active
		AND slot_name = ANY (regexp_split_to_array(current_setting('synchronized_standby_slots', true), '[", ]+')))
FROM (SELECT) one LEFT JOIN pg_replication_slots s ON s.slot_name = $1`

// readSlot also tells what the slot costs the database.
func (s *session) readSlot(ctx context.Context) (slot, error) {
	row, err := s.catalogue.row(ctx, slotQuery, s.plan.Slot, s.replication.RuntimeParams["application_name"])
	if err != nil {
		return slot{}, err
	}
	found := slot{
		exists: row[0] != nil, fits: string(row[1]) == "t", invalid: string(row[2]) == "t", holder: uint32(number(row[3])), ours: string(row[4]) == "t",
		confirmed: lsn(row[5]), flushed: lsn(row[7]),
	}
	var retained uint64
	if restart := lsn(row[6]); restart != 0 && restart < found.flushed {
		retained = found.flushed - restart
	}
	if s.config.Retained != nil {
		s.config.Retained(int64(retained))
	}
	s.config.Notices.Show("retained WAL", fmt.Sprintf("%.1f MiB", float64(retained)/(1<<20)))
	warn := func(subject string, on bool, text string) {
		if !on {
			text = ""
		}
		s.config.Notices.Warn(subject, text)
	}
	warn("much WAL", retained > muchWAL, "slot '"+s.plan.Slot+"' retains more than 1 GiB of WAL")
	warn("WAL limit", string(row[8]) == "-1", "max_slot_wal_keep_size sets no limit, so slot '"+s.plan.Slot+"' can fill the disk of the database")
	warn("standby", bytes.Contains(row[9], []byte("*")), "synchronous_standby_names has '*', so commits may wait for this ingestor; name the standbys")
	standbys, failover := string(row[10]) == "t", string(row[11])
	warn("failover", standbys && failover == "false", "slot '"+s.plan.Slot+"' does not survive a failover of the database; "+
		"stop the domain, and run ALTER_REPLICATION_SLOT "+quote(s.plan.Slot)+" (FAILOVER) on a connection with replication=database")
	warn("standby slots", standbys && failover == "true" && string(row[12]) == "t",
		"synchronized_standby_slots is empty, so the ingestor can deliver changes that a failover of the database loses; name the slots of the standbys")
	warn("standby down", failover == "true" && row[13] != nil,
		"the server holds all changes back until the standby of slot '"+string(row[13])+"' returns, or leaves synchronized_standby_slots")
	return found, nil
}

// inspect fails unless the stream still has the slot to itself. One that has let go of it gets time to read the server's reason.
func (s *session) inspect(ctx context.Context) error {
	found, err := s.readSlot(ctx)
	if err != nil {
		return err
	}
	if found.holder == s.backend || s.slotSeen.IsZero() {
		s.slotSeen = time.Now()
	}
	taken := found.holder != 0 && found.holder != s.backend || found.confirmed > s.bookmark.confirmed.Load()
	if taken || time.Since(s.slotSeen) > s.timeout {
		return errors.New("the stream has lost its slot")
	}
	return nil
}

// command runs one of the replication protocol that answers at once.
func (s *session) command(ctx context.Context, conn *pgconn.PgConn, text string) ([][]byte, error) {
	limit, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	return answerOf(conn.Exec(limit, text))
}

func answerOf(reader *pgconn.MultiResultReader) ([][]byte, error) {
	results, err := reader.ReadAll()
	if err != nil {
		return nil, err
	}
	if len(results) == 0 || len(results[0].Rows) != 1 || len(results[0].Rows[0]) < 2 {
		return nil, malformed()
	}
	return results[0].Rows[0], nil
}

// create makes the slot and returns where it begins. The server waits for the transactions that run, however long they take.
func (s *session) create(ctx context.Context, conn *pgconn.PgConn) (uint64, error) {
	told := make(chan struct{})
	slow := time.AfterFunc(2*s.interval, func() {
		defer close(told)
		s.fail(unprepared("slot '"+s.plan.Slot+"' cannot be made while older transactions run", "end those that pg_stat_activity and pg_prepared_xacts show"), 0)
		s.MarkReady()
	})
	options := "SNAPSHOT 'nothing'"
	if s.version >= 170000 {
		options += ", FAILOVER"
	}
	row, err := answerOf(conn.Exec(ctx, "CREATE_REPLICATION_SLOT "+quote(s.plan.Slot)+" LOGICAL pgoutput ("+options+")"))
	if !slow.Stop() {
		<-told
	}
	if err != nil {
		return 0, err
	}
	select {
	case <-s.Ready(): // whoever has started the ingestor may have written rows since
		if s.plan.WithoutSnapshot {
			s.config.Notices.Gap(0, "slot '"+s.plan.Slot+"' was made only after the ingestor had started; the changes in between are missing")
		}
	default:
	}
	return lsn(row[1]), nil
}
