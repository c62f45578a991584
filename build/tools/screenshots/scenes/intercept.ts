/** Intercepts WebSocket messages between a page and its workstation to simulate unusual states. */
import type { Page, WebSocketRoute } from 'playwright-core';
import { z } from 'zod';
import { Health } from '#shared/contract/health.ts';
import type { RequestName, Results } from '#shared/contract/protocol.ts';
import type { Activity } from '#shared/domain/model.ts';

/** Installs a proxy that can alter or drop messages. */
export const intercept = (handler: (route: WebSocketRoute, server: WebSocketRoute) => void) => (page: Page) =>
  page.routeWebSocket('**/console', (route) => handler(route, route.connectToServer()));

export const dropCommands = intercept((route, server) =>
  route.onMessage((message) => {
    if (!String(message).includes('"request":"execute"')) server.send(message);
  }),
);

/** Stubs a request. It never reaches the workstation, whose shop other scenes share. */
export const stubRequest = <R extends RequestName>(request: R, result: Results[R]) =>
  stubRequests({ [request]: result });

export const stubRequests = (results: Partial<Results>) =>
  intercept((route, server) =>
    route.onMessage((message) => {
      const [, id, request] = /^\{"id":(\d+),"request":"(\w+)"/.exec(String(message)) ?? [];
      const result = results[request as RequestName];
      if (result === undefined) server.send(message);
      else route.send(JSON.stringify({ id: Number(id), result }));
    }),
  );

/** Reports success for every command without running it. */
export const acceptCommands = stubRequest('execute', { ok: true, id: 'A1-1' });

const WEIGHED_SPOOL_ID = 'S-0001';

/** Fakes a successful weighing and shows it as the only activity. No records change. */
export const fakeWeighing = intercept((route, server) => {
  const weighed: Activity = {
    id: '1',
    at: 0,
    operator: '',
    workstation: 'Office',
    action: 'spool.weigh',
    note: '',
    undoes: null,
    changes: [
      {
        table: 'spools',
        id: WEIGHED_SPOOL_ID,
        before: { remainingMg: 412_000 },
        after: { remainingMg: 398_000 },
      },
    ],
  };
  let records: readonly Activity[] = [];
  route.onMessage((message) => {
    const [, id, request] = /^\{"id":(\d+),"request":"(\w+)"/.exec(String(message)) ?? [];
    const reply = (result: unknown) => route.send(JSON.stringify({ id: Number(id), result }));
    if (request === 'execute') {
      records = [weighed];
      reply({ ok: true, id: WEIGHED_SPOOL_ID, activityRange: [0, 1] });
    } else if (request === 'page') reply({ records, next: null, length: records.length });
    else server.send(message);
  });
});

const HealthPush = z.object({ push: z.literal('health'), body: Health });

/** Rewrites the workstation's health pushes. */
export const overrideHealth = (change: (health: Health) => Health) =>
  intercept((route, server) =>
    server.onMessage((message) => {
      // Avoid parsing the many record messages.
      const text = String(message);
      const push = text.includes('"push":"health"') ? HealthPush.safeParse(JSON.parse(text)).data : undefined;
      route.send(push === undefined ? message : JSON.stringify({ ...push, body: change(push.body) }));
    }),
  );

/** Drops the connection after the initial load and refuses reconnects. */
export const disconnectAfterLoad = async (page: Page) => {
  let connections = 0;
  await page.routeWebSocket('**/console', (route) => {
    connections += 1;
    if (connections > 1) {
      void route.close();
      return;
    }
    route.connectToServer().onMessage((message) => {
      route.send(message);
      // Closing immediately would lose the message just sent.
      if (String(message).includes('"done":true')) setTimeout(() => void route.close(), 500);
    });
  });
};
