import { useRef, useState } from 'react';
import type { CommandInput } from '#shared/domain/commands.ts';
import { useClients } from '../clients.ts';
import { useTranslator } from '../preferences/language-store.ts';
import { newKey } from './command-client.ts';
import { formatOutcome } from './format-outcome.ts';

/** Sends one command at a time. After an unknown outcome, the next call retries that command with its key. */
export function useSendCommand() {
  const translator = useTranslator();
  const { commandClient } = useClients();
  const [busy, setBusy] = useState(false);
  const [errorMessage, setErrorMessage] = useState<string | null>(null);
  const unconfirmed = useRef<Readonly<{ key: string; command: CommandInput }> | null>(null);
  const send = async (requested: CommandInput): Promise<boolean> => {
    const { key, command } = unconfirmed.current ?? { key: newKey(), command: requested };
    setBusy(true);
    setErrorMessage(null);
    const outcome = await commandClient.send(command, key);
    setBusy(false);
    unconfirmed.current = outcome.kind === 'unknown' ? { key, command } : null;
    if (outcome.kind !== 'accepted') setErrorMessage(formatOutcome(translator, outcome));
    return outcome.kind === 'accepted';
  };
  return { busy, errorMessage, send } as const;
}
