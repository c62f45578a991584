import { useState } from 'react';
import type { ControlAction } from '#shared/contract/controls.ts';
import { useClients } from '../../../store/clients.ts';

type Params = Readonly<Record<string, unknown>>;

export type Sender = Readonly<{
  /** Where a failure is shown. */
  scope: string;
  /** Resolves with whether the printer accepted. `file` names the print that the control is meant for. */
  request: (action: ControlAction, params?: Params, file?: string | null) => Promise<boolean>;
  send: (...args: Parameters<Sender['request']>) => void;
  isSending: (action: ControlAction) => boolean;
}>;

/** Sends a printer's controls. One that is slow does not hold up the others. */
export function useSender(printer: string, scope = `controls:${printer}`): Sender {
  const client = useClients().printers;
  const [sending, setSending] = useState<readonly ControlAction[]>([]);
  const request: Sender['request'] = async (action, params = {}, file = null) => {
    setSending((all) => [...all, action]);
    const isAccepted = await client.control({ printer, file }, { action, params }, scope);
    setSending((all) => all.filter((pending) => pending !== action));
    return isAccepted;
  };
  return {
    scope,
    request,
    send: (...args) => void request(...args),
    isSending: (action) => sending.includes(action),
  };
}
