import { domains } from '../live/watch';
import { link, read } from '../live/link';
import { type Grant, grantsOf, lacks, type Right, rights, scoped } from '../live/rights';
import { useRead } from '../live/useRead';
import { pairsOf, quoted } from '../nspl/text';
import { ask, AskButton, barredFrom, type Question } from '../shell/Ask';
import { Button } from '../ui/controls';
import { clock } from '../ui/format';
import { Icon } from '../ui/Icon';
import { Problem } from '../ui/Problem';

const nameOf = (line: string) => line.split(' ')[0];

async function load(administers: boolean) {
  const grants = grantsOf((await read('SHOW GRANTS;')).lines);
  const tokens = (await read('SHOW TOKENS;')).lines.filter((line) => pairsOf(line).user).map((line) => ({ name: nameOf(line), facts: pairsOf(line) }));
  const users = administers
    ? (await read('SHOW USERS;')).lines.map((line) => ({ name: nameOf(line), open: pairsOf(line).password === 'none' }))
    : [...new Set([link.peek()!.user, ...grants.map((grant) => grant.user)])].map((name) => ({ name, open: false }));
  return { users, grants, tokens };
}

/** Users manage their own password and tokens. */
const ownOrAdmin = (user: string): Question['needs'] => (user === link.value!.user ? undefined : ['ADMIN']);

const newUser: Question = {
  title: 'New user', verb: 'Create', needs: ['ADMIN'], explanation: 'A new user has no rights.',
  fields: [{ name: 'user', label: 'Name' }, { name: 'password', label: 'Password', type: 'password' }],
  statement: ({ user, password }) => `CREATE USER ${user || '…'} WITH PASSWORD ${quoted(password)};`,
};

function grant(user: string): Question {
  const scopes = [...(domains.value ?? []).map(({ name }) => name), ''].filter((scope) => !lacks('ADMIN', scope));
  return {
    title: `Grant a right to ${user}`, verb: 'Grant', needs: ['ADMIN', scopes[0]],
    explanation: 'READ allows viewing. CHANGE allows changing models, START and STOP. ADMIN allows granting rights. A higher right includes the lower rights.',
    fields: [{ name: 'right', label: 'Right', options: [...rights] }, { name: 'scope', label: 'On', options: scopes.map((scope) => [scope, scope ? `domain ${scope}` : 'the cluster']) }],
    statement: ({ right, scope }) => `GRANT ${scoped(right as Right, scope)} TO ${user};`,
  };
}

const revoke = ({ right, domain, user }: Grant): Question => ({
  title: `Revoke a right of ${user}`, verb: 'Revoke', danger: true, needs: ['ADMIN', domain], explanation: 'The change applies to open sessions at once.',
  statement: () => `REVOKE ${scoped(right, domain)} FROM ${user};`,
});

const newToken = (user: string): Question => ({
  title: `New token for ${user}`, verb: 'Create', needs: ownOrAdmin(user), reveals: true, explanation: 'A token has the rights of its user. It is shown once.',
  fields: [{ name: 'token', label: 'Name' }, { name: 'life', label: 'Expires in', options: [['90d', '90 days'], ['1d', '1 day'], ['30d', '30 days'], ['365d', '1 year']] }],
  statement: ({ token, life }) => `CREATE TOKEN ${token || '…'} FOR ${user} EXPIRES IN ${life};`,
});

const newPassword = (user: string): Question => ({
  title: `New password for ${user}`, verb: 'Set', needs: ownOrAdmin(user), explanation: 'Sessions that logged in with the old password end. Tokens stay valid.',
  fields: [{ name: 'password', label: 'Password', type: 'password' }],
  statement: ({ password }) => `ALTER USER ${user} SET PASSWORD ${quoted(password)};`,
});

const dropUser = (user: string): Question => ({
  title: `Drop the user ${user}`, verb: 'Drop', danger: true, needs: ['ADMIN'], explanation: 'The sessions, tokens and open transactions of this user end.', statement: () => `DROP USER ${user};`,
});

const dropToken = (token: string, user: string): Question => ({
  title: `Drop the token ${token}`, verb: 'Drop', danger: true, needs: ownOrAdmin(user), explanation: 'Sessions that use this token end.', statement: () => `DROP TOKEN ${token} FOR ${user};`,
});

export function Access() {
  const administers = !lacks('ADMIN');
  const { value, error } = useRead(String(administers), () => load(administers));
  return (
    <div class="sheet">
      <div class="heading"><h1>Access</h1><AskButton question={newUser} kind="primary">New user…</AskButton></div>
      {error !== undefined && <Problem error={error} />}
      {value && (
        <>
          <table class="card" aria-label="Users">
            <thead><tr><th>User</th><th>Rights</th><th><span class="unseen">Actions</span></th></tr></thead>
            <tbody>
              {value.users.map(({ name, open }) => (
                <tr key={name}>
                  <th scope="row"><span class="mono">{name}</span> {open && <span class="badge warn" title="This user can log in only from the server's machine">no password</span>}</th>
                  <td class="chips">
                    {value.grants.filter(({ user }) => user === name).map((held) => (
                      <span class="badge chip">
                        {held.right} on {held.domain || 'the cluster'}
                        <Button class="plain" label={`Revoke ${scoped(held.right, held.domain)} from ${name}`} barred={barredFrom(revoke(held))} onClick={() => ask(revoke(held))}><Icon name="close" /></Button>
                      </span>
                    ))}
                    {!value.grants.some(({ user }) => user === name) && <span class="quiet">none</span>}
                  </td>
                  <td class="actions">
                    <AskButton question={grant(name)}>Grant…</AskButton>
                    <AskButton question={newToken(name)}>New token…</AskButton>
                    <AskButton question={newPassword(name)}>Password…</AskButton>
                    <AskButton question={dropUser(name)}>Drop…</AskButton>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          <h2>Tokens</h2>
          {value.tokens.length === 0 ? <p class="quiet">There are none. Give each program a user and a token of its own.</p> : (
            <table class="card" aria-label="Tokens">
              <thead><tr><th>Token</th><th>User</th><th>Expires</th><th><span class="unseen">Actions</span></th></tr></thead>
              <tbody>
                {value.tokens.map(({ name, facts }) => (
                  <tr key={`${facts.user} ${name}`}>
                    <th scope="row" class="mono">{name}</th>
                    <td class="mono">{facts.user}</td>
                    <td>{clock(facts.expires)} {facts.expired === 'true' && <span class="badge bad">expired</span>}</td>
                    <td class="actions"><AskButton question={dropToken(name, facts.user)}>Drop…</AskButton></td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </>
      )}
    </div>
  );
}
