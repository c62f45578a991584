/** Requests that manage the failure detector. Its token can be set, but is never returned. */
import { z } from 'zod';
import { DetectorProblem } from '../domain/detector/schema.ts';
import type { Refusal } from '../domain/results.ts';
import { Id, line, requiredLine } from '../domain/text.ts';
import { HTTP_ADDRESS, normaliseAddress } from '../drivers/address.ts';
import { ENGLISH, type Translator } from '../i18n/translator.ts';
import { CameraProblem, formatCameraProblem } from './camera.ts';
import { returns, serviceRequest } from './request-row.ts';

export const DETECTOR_PATH = '/api/v2/detector';
export const DETECTOR_TESTS_PATH = '/api/v2/detector-tests';

/** A bare host gets PrintGuard's own port, and a route copied from its docs is dropped. */
function baseOf(text: string): string | null {
  const base = text.replace(/(\/api\/v1(\/classify)?)?\/?$/, '');
  return normaliseAddress(HTTP_ADDRESS, /^([\w.-]+|\[.+\])$/.test(base) ? `${base}:8000` : base);
}

export const DetectorConnection = z.strictObject({
  url: requiredLine(500)
    .refine((text) => baseOf(text) !== null, {
      error: 'must be an address like http://192.168.1.20:8000',
      params: { reason: 'webAddress' },
    })
    .overwrite((text) => baseOf(text) ?? text)
    .meta({ description: "The PrintGuard server's address. A bare host name means port 8000." }),
  token: line(500)
    .overwrite((text) => text.replace(/^(authorization: *)?bearer +/i, ''))
    .regex(/^[!-~]*$/, 'must be a token as PrintGuard shows it')
    .default('')
    .meta({ description: 'A token with the scope `read`. Empty if the server has issued none.' }),
});
export type DetectorConnection = z.output<typeof DetectorConnection>;

const TestInput = z.strictObject({
  connection: DetectorConnection.optional().meta({ description: 'By default, the connected detector.' }),
  printer: Id.optional().meta({ description: 'By default, one with a camera, and printing if possible.' }),
});

export const DetectorView = z.object({
  url: z.string().nullable().meta({ description: 'Null if no detector is connected.' }),
  hasToken: z.boolean(),
});
export type DetectorView = z.output<typeof DetectorView>;

const TestProblem = z.enum([...DetectorProblem.options, 'notConnected']);

export const DetectorTest = z.object({
  problem: TestProblem.nullable().meta({ description: 'Why the detector gave no score.' }),
  printer: z.object({ id: z.string(), name: z.string() }).nullable().meta({
    description:
      'The printer whose camera was read. Null if there was none, so that only the connection was tested.',
  }),
  cameraProblem: CameraProblem.nullable(),
  picture: z.string().nullable().meta({ description: "The camera's picture, as a data URL." }),
  score: z
    .number()
    .nullable()
    .meta({ description: 'How much the picture looks like a failed print, from 0 to 1.' }),
  threshold: z.number().meta({ description: 'A picture with at least this score is suspicious.' }),
});
export type DetectorTest = z.output<typeof DetectorTest>;

export const DetectorAction = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['read', 'disconnect']) }),
  z.object({ action: z.literal('connect'), connection: DetectorConnection }),
  TestInput.extend({ action: z.literal('test') }),
]);
export type DetectorAction = z.output<typeof DetectorAction>;

export type DetectorResult = Readonly<
  { ok: true; detector: DetectorView; test?: DetectorTest } | { ok: false; refusal: Refusal }
>;

export const formatDetectorProblem = ({ t }: Translator, problem: z.output<typeof TestProblem>): string =>
  t(`detector.problems.${problem}`);

export function formatDetectorTest(translator: Translator, test: DetectorTest): string {
  const { t, number } = translator;
  const { problem, printer, cameraProblem, score, threshold } = test;
  if (problem !== null) return formatDetectorProblem(translator, problem);
  if (printer === null) return t('detector.tested.noCamera');
  const { name } = printer;
  if (score === null)
    return t('detector.tested.noPicture', { name, reason: formatCameraProblem(translator, cameraProblem) });
  // Rounded down, so that 0.849 does not show as the threshold of 85.
  const points = (share: number) => number(Math.floor(share * 100));
  const verdict = score >= threshold ? 'suspicious' : 'fine';
  return t(`detector.tested.${verdict}`, { name, score: points(score), threshold: points(threshold) });
}

const WITH_DETECTOR = {
  path: DETECTOR_PATH,
  response: DetectorView,
  toBody: ({ detector }: Readonly<{ detector: DetectorView }>) => detector,
};

export const detectorRequest = serviceRequest({
  params: DetectorAction,
  result: returns<DetectorResult>(),
  permission: 'settings.manage',
  confirmAdmin: ({ action }) => action !== 'read',
  routes(add) {
    add({
      ...WITH_DETECTOR,
      method: 'GET',
      summary: "Get the failure detector's address.",
      isLocalRead: true,
      toParams: () => ({ action: 'read' }),
    });
    add({
      ...WITH_DETECTOR,
      method: 'PUT',
      summary: 'Connect a PrintGuard server. It then gets pictures of running prints.',
      description: 'The server need not be online. An earlier token is deleted, so send the token each time.',
      body: DetectorConnection,
      toParams: (_, connection) => ({ action: 'connect', connection }),
      problems: [409, 504],
    });
    add({
      method: 'DELETE',
      path: DETECTOR_PATH,
      summary: 'Disconnect the failure detector and delete its token.',
      toParams: () => ({ action: 'disconnect' }),
      response: 'empty',
      problems: [504],
    });
    add({
      method: 'POST',
      path: DETECTOR_TESTS_PATH,
      summary: "Have the failure detector score a camera's picture. Nothing is saved.",
      description: 'A test that gives no score is a 200 with `ok: false`.',
      body: TestInput,
      allowsEmptyBody: true,
      toParams: (_, input) => ({ action: 'test', ...input }),
      response: DetectorTest.extend({ ok: z.boolean(), message: z.string() }),
      toBody: ({ test }) =>
        test && { ok: test.score !== null, message: formatDetectorTest(ENGLISH, test), ...test },
      problems: [404],
    });
  },
});
