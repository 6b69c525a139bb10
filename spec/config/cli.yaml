program: nervix-cli
type: CLI
doc: Settings of the terminal client; every subcommand that talks to a server takes them.
groups:
  - {name: Connection}
  - {name: Input}
  - {name: Output}
settings:
  - {flag: address, shorthand: a, type: addresses, group: Connection, default: "127.0.0.1:47391", required: true, doc: "Session address of a node. If several are given, separated by commas, the client uses the first that answers."}
  - {flag: user, shorthand: u, type: string, group: Connection, default: admin, required: true, doc: "User to authenticate as."}
  - {flag: password, type: string, group: Connection, secret: true, doc: "Password of the user. Prefer the environment variable or the file, because flags are visible in process lists."}
  - {flag: password-file, type: path, group: Connection, doc: "File whose first line is the password."}
  - {flag: token, type: string, group: Connection, secret: true, doc: "Token to authenticate with; it names its user, and wins over a password. Prefer the environment variable or the file."}
  - {flag: token-file, type: path, group: Connection, doc: "File whose first line is the token."}
  - {flag: tls, type: bool, group: Connection, default: "false", doc: "Connects with TLS; every other TLS setting implies it."}
  - {flag: tls-ca-file, type: path, group: Connection, doc: "PEM authorities that the server's certificate is checked against; by default, the authorities of the system."}
  - {flag: tls-server-name, type: string, group: Connection, doc: "Name that the server's certificate must have; by default, the host of the address."}
  - {flag: tls-cert-file, type: path, group: Connection, doc: "PEM certificate for a server that asks for one."}
  - {flag: tls-key-file, type: path, group: Connection, doc: "PEM private key of that certificate."}
  - {flag: connect-timeout, type: duration, group: Connection, default: 10s, minimum: 100ms, doc: "Time to reach and authenticate with a server."}
  - {flag: wait-timeout, type: duration, group: Connection, default: 0s, minimum: 0s, doc: "Time to wait for the result of one request; 0s waits as long as the server works on it."}
  - {flag: domain, shorthand: d, type: string, group: Connection, doc: "Domain to select first, as USE does."}
  - {flag: command, shorthand: c, type: list, group: Input, doc: "Statements to run instead of reading standard input. May be repeated; they run in order."}
  - {flag: file, shorthand: f, type: list, group: Input, doc: "File of statements to run; - is standard input. May be repeated."}
  - {flag: history, type: path, group: Input, doc: "File of the input history; by default, it is in the user's state directory."}
  - {flag: output, shorthand: o, type: choice, group: Output, default: table, choices: [table, json, plain], doc: "Form of results: tables for people, JSON lines for programs, or the plain text of the server."}
  - {flag: color, type: choice, group: Output, default: auto, choices: [auto, always, never], doc: "Colours and styles; auto follows the terminal and NO_COLOR."}
  - {flag: details, type: bool, group: Output, default: "false", doc: "Shows every property and metric in the tables of DESCRIBE on a terminal."}
  - {flag: quiet, shorthand: q, type: bool, group: Output, default: "false", doc: "Leaves out banners, progress and notices."}
rules:
  - {exclusive: [password, password-file], doc: "must not be given together with --password-file"}
  - {exclusive: [token, token-file], doc: "must not be given together with --token-file"}
