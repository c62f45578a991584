/** The state of the plug's fields. It contains a password, so it stays in memory and never becomes a draft. */
import { useForm, type UseFormReturn } from 'react-hook-form';
import { z } from 'zod';
import { hasOwnAddress, PlugInput } from '#shared/contract/plugs.ts';
import { AutoOff, DEFAULT_AUTO_OFF, type Plug, PLUG_KINDS } from '#shared/domain/power/schema.ts';
import { createResolver, type Values } from '../../../components/forms/resolver.ts';

export type PlugForm = UseFormReturn<Values, unknown, PlugInput>;

const text = z.string().trim();

const Fields = z
  .object({
    kind: z.enum(PLUG_KINDS),
    url: text,
    channel: text,
    user: text,
    password: z.string(),
    retrust: text,
    autoOff: text,
    idleMinutes: text,
    belowC: text,
  })
  .transform(({ kind, url, channel, user, password, retrust, ...values }, context): PlugInput => {
    const autoOff = { idleMinutes: Number(values.idleMinutes), belowC: Number(values.belowC) };
    const input = {
      kind,
      ...(hasOwnAddress(kind) && { url, ...(password !== '' && { user, password }) }),
      ...(channel !== '' && { channel }),
      ...(retrust !== '' && { retrust: true }),
    };
    for (const { path } of PlugInput.safeParse(input).error?.issues ?? [])
      context.addIssue({
        code: 'custom',
        path,
        params: { reason: path[0] === 'url' ? 'printerAddress' : undefined },
      });
    if (values.autoOff === '') return { ...input, autoOff: null };
    for (const issue of AutoOff.safeParse(autoOff).error?.issues ?? []) context.addIssue({ ...issue });
    return { ...input, autoOff };
  });

export function usePlugForm(plug: Plug | null): PlugForm {
  const { idleMinutes, belowC } = plug?.autoOff ?? DEFAULT_AUTO_OFF;
  return useForm<Values, unknown, PlugInput>({
    defaultValues: {
      kind: plug?.kind ?? 'shelly',
      url: plug?.url ?? '',
      channel: plug?.channel ?? '',
      user: '',
      password: '',
      retrust: '',
      autoOff: plug?.autoOff ? 'yes' : '',
      idleMinutes: String(idleMinutes),
      belowC: String(belowC),
    },
    resolver: createResolver(Fields),
  });
}

/** Returns the entered plug, or shows what is wrong with it and returns null. */
export const readPlug = (form: PlugForm): Promise<PlugInput | null> =>
  new Promise((resolve) => void form.handleSubmit(resolve, () => resolve(null))());
