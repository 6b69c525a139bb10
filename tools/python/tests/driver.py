"""The driver of this library for tools/clientsuite, whose doc.go has the protocol."""

import json
import os
import queue
import sys
import threading

import nervix

named = {}
repeats = {}
writing = threading.Lock()


def call(name, verb, words):
    """Returns the words of the result."""
    match verb, words:
        case "connect", [address, domain, password]:
            named["client"] = nervix.connect(address, domain=domain, password=password, tls=nervix.TLS(ca_file=os.environ["CA_FILE"]))
        case "disconnect", []:
            named["client"].close()
        case "execute", _:
            named["client"].execute(" ".join(words))
        case "producer", [ingestor]:
            named[name] = named["client"].producer(ingestor)
        case "producer", [ingestor, log, offset]:
            repeats[name] = queue.SimpleQueue()
            named[name] = named["client"].producer(ingestor, log=log, offset=int(offset), on_repeat=repeats[name].put)
        case "consumer", [emitter]:
            named[name] = named["client"].consumer(emitter)
        case "submit" | "send", [producer, *rows]:
            named[name] = getattr(named[producer], verb)([{"n": json.loads(row)} for row in rows])
        case "close" | "wait" | "ack", [target]:
            getattr(named[target], verb)()
        case "offset", [producer]:
            return [named[producer].offset]
        case "repeat", [producer]:
            return [repeats[producer].get().code]
        case "receive", [consumer]:
            named[name] = named[consumer].receive()
            return [row["n"] for row in named[name].rows()]
        case _:
            raise ValueError("there is no such verb")
    return []


def words_of(error):
    while isinstance(error, nervix.Error):
        yield error.outcome.name.title().replace("_", "") if isinstance(error, nervix.BatchError) else error.code
        error = error.__cause__


def answer(name, verb, *words):
    try:
        line = ["ok", *call(name, verb, words)]
    except Exception as error:
        line = ["error", *words_of(error), "--", repr(error)]
    with writing:
        print(name, *line, flush=True)


for request in sys.stdin:
    threading.Thread(target=answer, args=request.split(), daemon=True).start()
