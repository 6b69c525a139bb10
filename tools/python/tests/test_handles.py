import threading

import pytest
from conftest import numbers, takes

import nervix
from nervix import BatchOutcome, HandleEnd


def outcome(call, *arguments, **options):
    with pytest.raises(nervix.BatchError) as raised:
        call(*arguments, **options)
    return raised.value


def test_a_batch_is_completed_by_its_consumers(client):
    with client.producer("entry", fields=[nervix.HandleField(name="n", type="I64")]) as producer:
        pending = producer.submit(numbers(1, 2))
        with client.consumer("taken") as closed:
            lost = takes(closed, 1, 2)
        assert list(closed) == []
        with pytest.raises(nervix.StaleAttempt):
            lost.ack()
        with client.consumer("taken") as consumer, client.consumer("letters") as letters:
            again = takes(consumer, 1, 2)
            assert (again.id, again.tries, again.relay, len(again)) == (lost.id, 2, "r", 2)
            again.working()
            again.retry()
            with pytest.raises(nervix.StaleAttempt):
                again.ack()
            takes(consumer, 1, 2).reject("odd" + "é" * 1000)
            letter = takes(letters, 1, 2)
            assert "rejected the record: oddé" in letter.rows()[0]["why"]
            late = outcome(pending.wait, 0)
            assert (late.outcome, late.unknown, pending.done()) == (BatchOutcome.UNKNOWN, [0, 1], False)
            letter.ack()
            pending.wait(30)
            with pytest.raises(TimeoutError):
                consumer.receive(0)


def test_refused_openings(client):
    for code, call in {
        "fields_differ": lambda: client.producer("entry", fields=[nervix.HandleField(name="n", type="I32")]),
        "domain_not_running": lambda: (client.execute("STOP;"), client.consumer("taken")),
    }.items():
        with pytest.raises(nervix.Error) as raised:
            call()
        assert raised.value.code == code


def test_failed_rows_are_counted_across_the_batches_of_one_send(client):
    with client.producer("entry") as producer:
        pending = producer.submit(numbers(*range(70_000)))
        # Without a consumer the server never answers, so the test does.
        for part, bitmap in zip(producer._queue[:], [b"\x08", b"\x00\x02"], strict=True):
            report = nervix.wire.Outcome(outcome=BatchOutcome.FAILED, failed=bitmap)
            producer._arrive(producer._over, nervix.wire.Event(request=part.request, report=report))
        error = outcome(pending.wait, 0)
        producer.close(timeout=0)
    assert (error.outcome, error.failed, error.not_admitted, error.unknown) == (BatchOutcome.FAILED, [3, 65_545], [], [])


def test_without_credit_the_rest_is_not_admitted(client):
    with client.producer("entry", batches=1) as producer, client.consumer("taken") as consumer:
        error = outcome(producer.submit, numbers(1, *[-1] * 65_537), timeout=0)
        assert (error.outcome, len(error.unknown), error.not_admitted) == (BatchOutcome.UNKNOWN, 65_536, [65_536, 65_537])
        takes(consumer, 1).ack()


def test_close_tells_what_nobody_has_waited_for(client):
    producer = client.producer("entry")
    producer.submit(numbers(1))
    assert outcome(producer.close, timeout=0).outcome == BatchOutcome.UNKNOWN
    producer.close()
    assert outcome(producer.send, numbers(2)).outcome == BatchOutcome.NOT_ADMITTED


def test_another_contract_ends_handles(client):
    with client.producer("entry") as producer, client.consumer("taken") as consumer:
        client.execute("ALTER EMITTER taken SET MODE ACK PARALLEL MAX 2;")
        with pytest.raises(nervix.HandleEnded) as raised:
            next(consumer)
        assert raised.value.reason == HandleEnd.CONTRACT_CHANGED
        client.execute("ALTER INGESTOR entry REPLACE ROUTE TO r INHERIT ALL WHERE n > 9 UNBRANCHED;")
        error = outcome(producer.send, numbers(1), timeout=30)
        assert (error.outcome, error.not_admitted, error.__cause__.reason) == (BatchOutcome.NOT_ADMITTED, [0], HandleEnd.CONTRACT_CHANGED)


def test_a_log_numbers_the_batches_of_one_send_and_ends_with_its_successor(client):
    with pytest.raises(ValueError, match="offset"):
        client.producer("entry", log="l", offset=-1)
    with client.producer("entry", log="l", offset=5) as producer:
        producer.send(numbers(*[-1] * 70_000), timeout=30)
        assert producer.offset == 70_005
        client.execute("STOP;")
        client.execute("START;")
        with client.producer("entry", log="l"):
            error = outcome(producer.send, numbers(-1), timeout=30)
        assert (error.outcome, error.__cause__.reason, producer.offset) == (BatchOutcome.NOT_ADMITTED, HandleEnd.REPLACED, 70_005)


def test_a_lost_right_ends_a_handle(server, client):
    client.execute("CREATE USER ann WITH PASSWORD 'a long one';")
    client.execute(f"GRANT CHANGE ON DOMAIN {client.domain} TO ann;")
    with nervix.connect(server.address, user="ann", password="a long one") as ann, ann.consumer("taken", domain=client.domain) as consumer:
        client.execute(f"REVOKE CHANGE ON DOMAIN {client.domain} FROM ann;")
        with pytest.raises(nervix.HandleEnded) as raised:
            consumer.receive(30)
    assert raised.value.reason == HandleEnd.RIGHT_LOST


def test_the_end_of_a_client_ends_its_handles_and_threads(client):
    consumer, pending = client.consumer("letters"), client.producer("entry").submit(numbers(1))
    client.close()
    assert list(consumer) == []
    assert outcome(pending.wait).outcome == BatchOutcome.UNKNOWN
    assert [thread.name for thread in threading.enumerate() if thread.name.startswith("nervix")] == []
