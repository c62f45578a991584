import { expect, it, onTestFinished, vi } from 'vitest';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import { RequestFailure } from '../net/transport.ts';
import { useAuth } from './access/auth-store.ts';
import { useLanguage } from './preferences/language-store.ts';
import { createRequestClient } from './request-client.ts';

const REMOVE = { printer: 'P', action: 'remove' } as const;

it('names the operator only in requests that take one', async () => {
  const before = useAuth.getState();
  onTestFinished(() => useAuth.setState(before));
  useAuth.setState({
    session: {
      identity: { kind: 'token', id: 'T-0001', name: 'Ben', role: 'operator', permissions: [] },
      noAuth: false,
      people: [],
    },
  });
  const request = vi.fn().mockResolvedValue({ ok: true });
  const { ask } = createRequestClient({ request });
  await ask('plug', REMOVE);
  await ask('objects', { printer: 'P' });
  expect(request.mock.calls).toEqual([
    ['plug', { ...REMOVE, operator: 'Ben' }],
    ['objects', { printer: 'P' }],
  ]);
});

it("puts a printer's problem into words, and keeps its code", async () => {
  const problem = { code: 'noRelay', detail: '1, 2' } as const;
  const { ask } = createRequestClient({ request: vi.fn().mockResolvedValue({ ok: false, problem }) });
  const message = formatPrinterProblem(useLanguage.getState().translator, problem);
  expect(await ask('plug', REMOVE)).toEqual({ ok: false, message, code: 'noRelay' });
});

it('answers instead of rejecting when a request fails', async () => {
  const request = vi.fn().mockRejectedValue(new RequestFailure('unknownOutcome', 'Timed out.'));
  const message = useLanguage.getState().translator.t('account.outcomeUnknown');
  expect(await createRequestClient({ request }).ask('plug', REMOVE)).toEqual({ ok: false, message });
});
