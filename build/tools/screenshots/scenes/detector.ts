/** Failure detection. The detector's answers are stubbed, so no picture is sent. */
import { z } from 'zod';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import { SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import type { DetectorTest } from '#shared/contract/detector.ts';
import type { AlarmFigures } from '#shared/contract/reports.ts';
import { DETECTOR_ID } from '#shared/domain/detector/schema.ts';
import { intercept, stubRequest } from './intercept.ts';
import type { Scene } from './scene.ts';

const url = 'http://192.168.1.20:8000';
const SCORED: DetectorTest = {
  problem: null,
  printer: { id: 'MK4S-1', name: 'MK4S-1' },
  cameraProblem: null,
  picture: `data:image/jpeg;base64,${Buffer.from(cameraPicture(new SimulatedPrinter(), '#e07020')).toString('base64')}`,
  score: 0.18,
  threshold: 0.85,
};

const ALARMS: AlarmFigures = {
  watched: 214,
  missed: 4,
  detector: { right: 6, wrong: 3, unanswered: 1 },
  printer: { right: 2, wrong: 0, unanswered: 0 },
};

const LastState = z.looseObject({
  body: z.looseObject({ done: z.literal(true), rows: z.array(z.unknown()) }),
});
const ReportReply = z.looseObject({ result: z.looseObject({ alarms: z.null() }) });

/** The page sees a connected detector, which scores every picture alike, and a report with alarms. */
const withDetector = intercept((route, server) => {
  route.onMessage((message) => {
    const id = /^\{"id":(\d+),"request":"detector"/.exec(String(message))?.[1];
    const result = { ok: true, detector: { url, hasToken: false }, test: SCORED };
    if (id === undefined) server.send(message);
    else route.send(JSON.stringify({ id: Number(id), result }));
  });
  server.onMessage((message) => {
    const json: unknown = JSON.parse(String(message));
    const state = LastState.safeParse(json).data;
    const report = ReportReply.safeParse(json).data;
    state?.body.rows.push({
      table: 'detectors',
      id: DETECTOR_ID,
      entity: { id: DETECTOR_ID, url, secretName: null },
    });
    route.send(
      JSON.stringify(report ? { ...report, result: { ...report.result, alarms: ALARMS } } : (state ?? json)),
    );
  });
});

export const DETECTOR: readonly Scene[] = [
  {
    name: 'detector-refused',
    stage: 'connected',
    screen: 'settings/integrations',
    before: stubRequest('detector', {
      ok: true,
      detector: { url: null, hasToken: false },
      test: { ...SCORED, score: null, problem: 'unauthorized' },
    }),
    async act({ press, field, see }) {
      await press('Connect PrintGuard');
      await field('Address').fill(url);
      await press('Test and connect');
      await see('.form-message p');
    },
  },
  {
    name: 'detector-tested',
    stage: 'connected',
    screen: 'settings/integrations',
    before: withDetector,
    async act({ press, page }) {
      await press('Test');
      await page.locator('.detector-test p').scrollIntoViewIfNeeded();
    },
  },
  {
    name: 'detector-report',
    stage: 'busy',
    screen: 'reports',
    before: withDetector,
    act: ({ page }) => page.locator('.report-alarms').scrollIntoViewIfNeeded(),
  },
];
