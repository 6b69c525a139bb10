// What tools/clientsuite asks of this library, in node or in a page. Its doc.go has the protocol.

/** Returns the function that answers a line. */
export function answering({ connect, BatchError, NervixError }, options) {
  const [named, repeats] = [new Map(), new Map()];
  const rowsOf = (words) => words.map((word) => ({ n: JSON.parse(word) }));
  let client;

  async function call(name, verb, words) {
    const [target, rest] = [named.get(words[0]), words.slice(1)];
    switch (verb) {
      case 'connect':
        client = await connect({ ...options, address: words[0], domain: words[1], password: words[2] });
        break;
      case 'disconnect':
        await client.close();
        break;
      case 'execute':
        await client.execute(words.join(' '));
        break;
      case 'producer': {
        let onRepeat;
        repeats.set(name, new Promise((resolve) => (onRepeat = resolve)));
        named.set(name, await client.producer(words[0], { log: rest[0], offset: rest[1] && BigInt(rest[1]), onRepeat }));
        break;
      }
      case 'consumer':
        named.set(name, await client.consumer(words[0]));
        break;
      case 'submit':
      case 'send':
        named.set(name, await target[verb](rowsOf(rest)));
        break;
      case 'offset':
        return [target.offset];
      case 'repeat':
        return [(await repeats.get(words[0])).code];
      case 'receive':
        named.set(name, await target.receive());
        return named.get(name).rows().map(({ n }) => n);
      default:
        await target[verb]();
    }
    return [];
  }

  const wordsOf = (error) => (error instanceof NervixError ? [error instanceof BatchError ? error.outcome : error.code, ...wordsOf(error.cause)] : []);

  return async (line) => {
    const [name, verb, ...words] = line.split(' ');
    const answer = await call(name, verb, words).then((result) => ['ok', ...result], (error) => ['error', ...wordsOf(error), '--', JSON.stringify(String(error))]);
    return [name, ...answer].join(' ');
  };
}
