import pickle

import pytest
from conftest import numbers

import generate
import nervix


def test_the_generated_code_is_fresh():
    assert generate.TARGET.read_text(encoding="utf-8") == generate.generate(), "run make generate"


def test_results_and_failures(client):
    assert client.domain in [domain.name for domain in client.domains()]
    assert "no consumer" in "\n".join(client.execute("DESCRIBE EMITTER taken;").lines)
    with pytest.raises(nervix.Error) as raised:
        client.execute("CREATE SCHEMA s (n I64);")
    copy = pickle.loads(pickle.dumps(raised.value))
    assert (copy.class_, copy.result.disposition, str(copy)) == ("Exists", nervix.wire.Disposition.FAILED, str(raised.value))
    with pytest.raises(nervix.Error) as raised:
        client.use("nowhere")
    assert raised.value.class_ == "NotFound"


def test_a_file_is_applied(client: nervix.Client) -> None:
    text = """CREATE DOMAIN applied; // kept
        CREATE INGESTOR entry FROM CLIENT (n I64) INTO r;
        CREATE DEDUPLICATOR once FROM r DEDUPLICATE ON n MAX TIME 1h INTO fresh;
        START;"""
    selected = client.domain
    with pytest.raises(nervix.Error, match="names domain 'applied'"):
        client.apply(text)
    assert client.apply(text, domain="applied", dry_run=True)["changes"]
    assert "applied" not in [domain.name for domain in client.domains()]
    assert client.apply(text, domain="applied")["changes"][-1]["action"] == "start"
    assert (client.domain, client.transaction) == (selected, None)
    client.use("applied")
    assert client.apply(text)["changes"] == []
    assert "// kept" in client.execute("SHOW TEXT;").lines[0]
    with pytest.raises(nervix.Error) as raised:
        client.apply(text.replace("ON n", "ON n + 1"), keep_state=True)
    assert raised.value.code == "would_discard"
    with pytest.raises(nervix.Error) as raised:
        client.apply(text + "CREATE JUNCTION first FROM r LIMIT 1 INTO first;")
    assert raised.value.has("endless_input")
    assert client.transaction is None
    assert [part["name"] for part in client.apply(text.replace("ON n", "ON n + 1"))["discards"]] == ["once"]


def test_a_text_that_is_too_long_does_not_end_the_session(client):
    session = client.welcome.session
    with pytest.raises(nervix.Error) as raised:
        client.execute(" " * (5 << 20))
    assert raised.value.code == "frame_too_large"
    client.domains()
    assert client.welcome.session == session


def test_logins(server, proxy):
    with pytest.raises(nervix.Error) as raised:
        nervix.connect(server.address, user="nobody", password="wrong")
    assert raised.value.code == "authentication_failed"
    proxy.close()
    with pytest.raises(nervix.Error) as raised:
        nervix.connect(proxy.address)
    assert raised.value.code == "connect_failed"
    with nervix.connect(f"{proxy.address}, {server.address}") as client:
        client.domains()
    with pytest.raises(nervix.Error) as raised:
        client.execute("CREATE DOMAIN late;")
    assert raised.value.code == "session_closed"


def test_a_command_whose_answer_is_lost_runs_once(client, proxy, meanwhile):
    with nervix.connect(proxy.address) as far:
        proxy.mute()
        creating = meanwhile(far.execute, "CREATE DOMAIN once;")
        while "once" not in [domain.name for domain in client.domains()]:
            assert not creating.done()
        proxy.cut()
        creating.result(30)  # under another reference, the domain would exist already


def test_the_reference_recovers_an_unknown_outcome(client, proxy):
    with nervix.connect(proxy.address, domain=client.domain, patience=0) as far:
        proxy.mute()
        with pytest.raises(nervix.OutcomeUnknown) as raised:
            far.execute("CREATE SCHEMA late (n I64);", timeout=0.2)
        reference = raised.value.reference
        proxy.close()
        with pytest.raises(nervix.OutcomeUnknown) as raised:
            far.execute("CREATE SCHEMA late (n I64);", reference=reference)
    assert (raised.value.code, raised.value.reference) == ("transport_lost", reference)
    for _ in range(2):
        assert client.execute("CREATE SCHEMA late (n I64);", reference=reference).reference == reference


def test_a_transaction_outlives_its_connection(client, proxy):
    with nervix.connect(proxy.address, domain=client.domain) as far:
        far.execute("BEGIN;")
        far.execute("CREATE SCHEMA one (n I64);")
        proxy.cut()
        far.execute("CREATE SCHEMA two (n I64);")
        assert far.transaction.pending == 2
        far.execute("COMMIT;", expected_preview=far.transaction.preview)
        assert far.transaction is None
    client.execute("DROP SCHEMA one;")


def test_a_transaction_that_was_taken_over_is_left(server, client):
    client.execute("BEGIN;")
    with nervix.connect(server.address, domain=client.domain) as other:
        other.execute(f"ATTACH TRANSACTION '{client.transaction.id}';")
        with pytest.raises(nervix.Error) as raised:
            client.execute("CREATE SCHEMA one (n I64);")
    assert (raised.value.code, client.transaction) == ("transaction_taken_over", None)


def test_a_subscription_does_not_hold_its_relay_up(client):
    client.execute("CREATE SUBSCRIPTION watching TO r BLOCKING;")
    with client.producer("entry") as producer:
        for _ in range(8 * client.welcome.limits.window):
            producer.send(numbers(-1), timeout=30)
