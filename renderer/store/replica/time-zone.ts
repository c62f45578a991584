import { settingsOf } from '#shared/domain/settings/schema.ts';
import { type Replica, useReplica } from './replica-store.ts';

const select = ({ tables }: Replica) => settingsOf(tables).timeZone;

/** The shop's time zone, in which due dates are entered and shown. */
export const useShopTimeZone = (): string => useReplica(select);

/** For code outside components. */
export const shopTimeZone = (): string => select(useReplica.getState());
