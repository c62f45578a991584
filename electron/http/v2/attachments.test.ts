import { randomUUID } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { call, serveSolo } from '../../test/support/http.ts';
import { addToken } from '../auth/testing/sessions.ts';

const PAGE = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>';

it('sends an attachment only as a download, and only to those who may see its order', async () => {
  const served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
  const signIn = async (role: 'submitter' | 'operator') =>
    (await addToken(served.auth, role, randomUUID())).bearer;
  const sam = await signIn('submitter');
  const kim = await signIn('submitter');
  const operator = await signIn('operator');
  const upload = async (path: string, body: BodyInit) =>
    (await (await fetch(`${served.url}/api/v2/${path}`, { method: 'POST', headers: sam, body })).json()) as {
      id: string;
    };
  const model = await upload('files?name=leg.stl', new Uint8Array(binaryStlOf(box(30, 20, 10))));
  const attachment = await upload('attachments?name=drawing.svg', PAGE);
  const order = { customer: 'Sam', lines: [{ fileId: model.id, quantity: 1 }], attachments: [attachment] };
  const created = await call(served, 'POST', '/api/v2/orders', order, {
    ...sam,
    'idempotency-key': randomUUID(),
  });
  expect(created.status).toBe(201);

  const download = (headers: Record<string, string>) =>
    fetch(`${served.url}/api/v2/orders/O-0001/attachments/${attachment.id}`, { headers });
  for (const reader of [sam, operator]) {
    const response = await download(reader);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'content-type': 'application/octet-stream',
      'content-disposition': 'attachment; filename=drawing.svg',
      'x-content-type-options': 'nosniff',
    });
    expect(await response.text()).toBe(PAGE);
  }
  expect((await download(kim)).status).toBe(404);
  expect(
    (await call(served, 'GET', `/api/v2/files/${attachment.id}/content`, undefined, operator)).status,
  ).toBe(404);
});
