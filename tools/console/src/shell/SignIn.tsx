import { useEffect, useState } from 'preact/hooks';
import { farewell, has, signIn } from '../live/link';
import { Logo } from '../ui/Icon';
import { messageOf } from '../ui/Problem';

export function SignIn() {
  const [stage, setStage] = useState<'trying' | 'asking' | 'busy'>('trying');
  const [problem, setProblem] = useState('');

  useEffect(() => {
    const reason = farewell();
    setProblem(reason ?? '');
    const open = reason === null ? fetch('open-user').then((answer) => (answer.ok ? answer.text() : '')) : Promise.resolve('');
    void open.then((user) => (user ? signIn(user, '') : undefined)).catch(() => {}).then(() => setStage('asking'));
  }, []);

  async function submit(event: Event) {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    setStage('busy');
    await signIn(String(form.get('user')), String(form.get('password'))).catch((error) => {
      setProblem(has(error, 'authentication_failed') ? 'Wrong user or password.' : messageOf(error));
      setStage('asking');
    });
  }

  if (stage === 'trying') return null;
  return (
    <main class="sign-in">
      <form class="card" onSubmit={submit}>
        <h1><Logo /> Sign in to Nervix</h1>
        <label>User <input name="user" autocomplete="username" autocapitalize="none" spellcheck={false} ref={(input) => void (input && !input.value && document.activeElement === document.body && input.focus())} /></label>
        <label>Password or token <input name="password" type="password" autocomplete="current-password" /></label>
        {problem && <p class="note bad" role="alert">{problem}</p>}
        <button class="primary" disabled={stage === 'busy'}>Sign in</button>
        <p class="quiet">The page keeps your password in memory only. A reload asks again.</p>
      </form>
    </main>
  );
}
