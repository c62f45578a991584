/** Controls printers and reads their cameras. Neither is a command, so both work while the shop is read-only. */
import type { CameraReply, CameraSize } from '#shared/contract/camera.ts';
import type { ControlAction } from '#shared/contract/controls.ts';
import type { ControlRequest } from '#shared/contract/printer-control.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { RequestFailure, type Transport } from '../../net/transport.ts';
import { getOperator } from '../access/auth-store.ts';
import { useLanguage } from '../preferences/language-store.ts';
import { clearMessage, createShopNotifier } from '../ui-store.ts';
import type { ControlTarget } from './live-state.ts';

/** A control with the parameters that a person entered. */
export type ControlInput = Readonly<{ action: ControlAction; params?: Readonly<Record<string, unknown>> }>;

type Target = Pick<ControlTarget, 'printer' | 'file'>;

export type PrinterClient = Readonly<{
  /** Resolves with whether the printer accepted. Shows any failure at `scope`; never rejects. */
  control: (target: Target, input: ControlInput, scope: string) => Promise<boolean>;
  /**
   * Resolves with null if the workstation did not answer.
   * @param known the id of the frame that is already shown
   */
  frame: (
    printer: string,
    size: CameraSize,
    known: string | undefined,
    signal: AbortSignal,
  ) => Promise<CameraReply | null>;
}>;

/** A wall of cameras must leave room on the connection for commands. */
const MAX_FRAME_REQUESTS = 4;

export function createPrinterClient(transport: Pick<Transport, 'request'>): PrinterClient {
  const queues = Array.from({ length: MAX_FRAME_REQUESTS }, (): Promise<unknown> => Promise.resolve());
  /** Returns the failure in words, or null. */
  const send = async ({ printer, file }: Target, { action, params }: ControlInput) => {
    const { translator } = useLanguage.getState();
    try {
      const request = { ...params, action, file } as ControlRequest;
      const result = await transport.request('control', { ...request, printer, operator: getOperator() });
      return result.ok ? null : formatPrinterProblem(translator, result.problem);
    } catch (error) {
      return error instanceof RequestFailure && error.permission !== undefined
        ? formatRefusal(translator, { code: 'forbidden', params: { permission: error.permission } })
        : translator.t('live.unconfirmed');
    }
  };
  return {
    async control(target, input, scope) {
      clearMessage(scope);
      const notify = createShopNotifier();
      const text = await send(target, input);
      if (text !== null) notify(scope, { text, unconfirmed: null });
      return text === null;
    },
    frame(printer, size, known, signal) {
      const reply = Promise.resolve(queues.shift())
        .then(async () => (signal.aborted ? null : transport.request('camera', { printer, size, known })))
        .catch(() => null);
      queues.push(reply);
      return reply;
    },
  };
}
