/** The watched folder. Its records are added to what the page receives, so the shop stays as it is. */
import type { WebSocketRoute } from 'playwright-core';
import { z } from 'zod';
import type { Change } from '#shared/domain/model.ts';
import { fileId, fileRecord, plate } from '#shared/domain/testing/files.ts';
import { intercept } from './intercept.ts';
import { press, type Scene } from './scene.ts';

const NAME = 'Wall bracket for the label printer, left and right, 0.20 mm Strength';
const PATH = '\\\\workshop-nas\\Shared documents\\3D printing\\Exported plates for PrintRaft';
const FILE = fileRecord(`${NAME}.gcode`, { plates: [plate({ filaments: [] })], unqueuedPlates: [1] });

const rowsFor = (id: string): Change[] => [
  { table: 'files', id: FILE.id, entity: FILE },
  {
    table: 'watchedFolders',
    id,
    entity: {
      id,
      path: PATH,
      includeExisting: false,
      problem: 'missing',
      skipped: 12,
      rejected: [{ id: fileId('project'), name: `${NAME}.3mf`, reason: 'unsupported' }],
    },
  },
];

const LastState = z.object({
  push: z.literal('state'),
  body: z.looseObject({ done: z.literal(true), rows: z.array(z.unknown()) }),
});
const OwnId = z.object({
  push: z.literal('health'),
  body: z.object({ details: z.object({ node: z.string() }) }),
});

/** The row needs the workstation's id, which may arrive before or after the records. */
function addRows(route: WebSocketRoute, server: WebSocketRoute): void {
  let id: string | undefined;
  let held: z.output<typeof LastState> | undefined;
  server.onMessage((message) => {
    const push: unknown = JSON.parse(String(message));
    const state = LastState.safeParse(push).data;
    id ??= OwnId.safeParse(push).data?.body.details.node;
    if (state === undefined) route.send(message);
    held ??= state;
    if (held === undefined || id === undefined) return;
    route.send(
      JSON.stringify({ ...held, body: { ...held.body, rows: [...held.body.rows, ...rowsFor(id)] } }),
    );
    held = undefined;
  });
}

const SETTINGS = { stage: 'busy', screen: 'settings/integrations' } as const;
const before = intercept(addRows);

export const FOLDER: readonly Scene[] = [
  { ...SETTINGS, name: 'folder-choose', act: press('Watch a folder…') },
  {
    ...SETTINGS,
    name: 'folder-status',
    before,
    act: ({ button }) => button('Stop watching').scrollIntoViewIfNeeded(),
  },
  { ...SETTINGS, name: 'folder-existing', before, act: press('Queue existing files…') },
  {
    name: 'folder-today',
    stage: 'busy',
    screen: 'today',
    before,
    act: ({ button }) => button('Create job').scrollIntoViewIfNeeded(),
  },
];
