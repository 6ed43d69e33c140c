// Mails the tickets. A mail is first a record in the outbox, and stays there until it is sent. So a
// crash loses no mail, but the shop sends a mail twice if it crashes right after sending it.

import { createHash } from 'node:crypto';
import { createTransport, type NodemailerError, type SendMailOptions } from 'nodemailer';
import { PlaceLostError, StoreError } from 'toystore-client';
import { basketsOf, hasDeadDomain, isWellFormed, sendTo, type Dns } from './buyers.ts';
import type { Codes } from './codes.ts';
import type { Item, MoneyItem } from './news.ts';
import { AFTER_RESTORE, ending, hasEnded, NOT_PAID, notRefunded, ONE_ADDRESS } from './pages.ts';
import { report, workOff, type Records } from './records.ts';
import type { Refunds } from './refunds.ts';
import type { Sales } from './sales.ts';
import type { Catalog, Season } from './season.ts';
import { apology, headlineOf, letter, subjectOf } from './ticket-views.ts';
import type { Tickets } from './tickets.ts';
import { HttpError } from './web.ts';

/** Without a limit, a buyer could flood any address. */
const MOST_COPIES = 5;
/** Buyers wait for their tickets, so the mails must follow soon when a server works again. */
const MAX_PAUSE_MS = 600_000;
const MAX_LONE_PAUSE_MS = 86_400_000;
/**
 * A server may take ten minutes to accept a mail (RFC 5321). If the shop hung up earlier, the buyer
 * could get the mail twice.
 */
const TIMEOUTS = { connectionTimeout: 30_000, socketTimeout: 600_000 };
const ADVICE = 'Check SHOP_SMTP_URL, SHOP_MAIL_FROM, and your account at the mail server.';

export interface MailSettings {
  /** Such as smtps://user:password@mail.example. Without it, each mail becomes a file. */
  server: string | undefined;
  /** Without it, the shop checks only the form of an address. */
  dns?: Dns;
  from: string;
  /** The address of the shop. */
  url: URL;
  venue: string;
}

export class Mailer {
  private readonly server;
  /** The last refusal of each mail, and how many mails had gone out when it first came. */
  private readonly refusals = new Map<string, { why: string; accepted: number }>();
  private accepted = 0;
  private readonly sales: Sales;
  private readonly refunds: Refunds;
  private readonly tickets: Tickets;
  private readonly codes: Codes;
  private readonly catalog: Catalog;
  private readonly records: Records;
  private readonly settings: MailSettings;

  constructor(
    sales: Sales,
    refunds: Refunds,
    tickets: Tickets,
    codes: Codes,
    catalog: Catalog,
    records: Records,
    settings: MailSettings,
  ) {
    this.sales = sales;
    this.refunds = refunds;
    this.tickets = tickets;
    this.codes = codes;
    this.catalog = catalog;
    this.records = records;
    this.settings = settings;
    const url = settings.server;
    this.server = url ? createTransport({ url, ...TIMEOUTS }) : undefined;
  }

  /** Tells the buyer why no mail can reach this address, if the shop can know that. */
  async faultOf(address: string): Promise<string | undefined> {
    if (!isWellFormed(address)) return ONE_ADDRESS;
    const { dns, from } = this.settings;
    // If the DNS does not know the shop's own domain either, it may know no public names at all.
    // The shop then accepts the address.
    if (dns && (await hasDeadDomain(address, dns)) && !(await hasDeadDomain(from, dns))) {
      return `No mail can reach ${address}. Check the part after the @.`;
    }
  }

  /** The buyer may correct the address. A form that is sent twice causes one mail. */
  async sendCopy(basket: string, address: string, formKey: string, replaced?: number) {
    const { outbox, sent } = this.records;
    const key = `${basket}-copy-${formKey}`;
    const copies = new Set([key, ...(await outbox.keys()), ...(await sent.keys())]);
    if ([...copies].filter((one) => one.startsWith(`${basket}-copy-`)).length > MOST_COPIES) {
      throw new HttpError(429, 'We have sent these tickets often. Print them, or ask the seller.');
    }
    await sendTo(this.records, basket, address, key, replaced);
  }

  /** Anybody can ask for this, so each basket gets at most one such mail in an hour. */
  async sendLost(address: string): Promise<void> {
    const { confirmations, outbox } = this.records;
    const hour = Math.floor(Date.now() / 3_600_000);
    for (const basket of await basketsOf(this.records, address)) {
      if (await confirmations.get(basket)) await outbox.insert(`${basket}-lost-${hour}`, basket);
    }
  }

  async sendOutbox(): Promise<never> {
    await this.checkServer();
    return workOff(this.records.outbox, this.tryToSend.bind(this), this.maxPauseMs.bind(this));
  }

  /**
   * Returns the longest pause between two tries of a mail. If the server keeps refusing it in the
   * same way but accepts other mails, the cause is in this mail, and the shop tries less often.
   */
  maxPauseMs(key: string): number {
    const refusal = this.refusals.get(key);
    return refusal && refusal.accepted < this.accepted ? MAX_LONE_PAUSE_MS : MAX_PAUSE_MS;
  }

  /** Finds a wrong host, certificate or password before the first buyer pays. */
  async checkServer(): Promise<void> {
    try {
      await this.server?.verify();
      await this.records.problems.delete('mail-server');
    } catch (error) {
      const why = `the shop cannot send mails: ${describe(error)}`;
      await report(this.records, 'mail-server', `${why}\n${ADVICE}`);
    }
  }

  async tryToSend(key: string): Promise<void> {
    const { addresses, outbox, sent, mails, problems, repairs } = this.records;
    const last = this.refusals.get(key);
    this.refusals.delete(key);
    const basket = await outbox.get(key);
    if (!basket || (await repairs.get(basket))) return;
    if (!(await sent.get(key))) {
      try {
        if ((await this.send(key, basket)) === 'later') return;
        await problems.delete(`${key}-mail`);
      } catch (error) {
        const why = `the tickets of basket ${basket} are not mailed: ${describe(error)}`;
        await report(this.records, `${key}-mail`, `${why}\n${nextStep(error, basket)}`);
        if (!isFinal(error)) {
          const refusal = last?.why === why ? last : { why, accepted: this.accepted };
          if ((error as NodemailerError).response?.startsWith('5')) this.refusals.set(key, refusal);
          return;
        }
      }
      await sent.insert(key, new Date().toISOString());
    }
    if (!(await addresses.get(basket))) await mails.purge(basket); // The address was erased.
    await outbox.delete(key);
  }

  private async send(key: string, basket: string): Promise<'later' | undefined> {
    const { from, venue } = this.settings;
    const { addresses, problems } = this.records;
    const record = await this.records.news.get(key.split('-news-')[1] ?? '');
    const item = record ? (JSON.parse(record) as Item | MoneyItem) : undefined;
    if (!(await addresses.get(basket))) {
      if (item?.kind === 'replaced') await this.reportWithheld(basket, item.order, 'is erased');
      return;
    }
    const content = await this.content(key, basket, item);
    if (!content || content === 'later') return content;
    // The shop reads the address again. Somebody may have corrected it meanwhile, and the mail may
    // have codes that only the new address may get.
    const address = await addresses.get(basket);
    if (!address) return;
    const mail: SendMailOptions = {
      ...content,
      // A mail program would decode a title like =?utf-8?q?...?= in a header.
      subject: content.subject.replaceAll('=?', '= ?'),
      // As objects, names and addresses are never parsed as lists.
      from: { name: venue, address: from },
      to: { name: '', address },
      // A repetition has the same id, so that a mail program can hide it. The key is a secret.
      messageId: `<${createHash('sha256').update(key).digest('base64url')}@${from.split('@')[1]}>`,
    };
    if (this.server) {
      await this.server.sendMail(mail);
      this.accepted++;
      await problems.delete('mail-server');
    } else {
      const writer = createTransport({ streamTransport: true, buffer: true });
      const { message } = await writer.sendMail(mail);
      await this.records.mails.set(key, (message as Buffer).toString());
    }
    if (item) return;
    // The buyer now has the tickets, so the shop deletes the problems about earlier mails with
    // them. A problem about undelivered news stays.
    for (const one of await problems.keys()) {
      const isCopy = /^(-(copy|lost|resent)-.*)?-mail$/.test(one.slice(basket.length));
      if (one.startsWith(basket) && isCopy) await problems.delete(one);
    }
  }

  private async content(key: string, basket: string, item: Item | MoneyItem | undefined) {
    const { url, venue } = this.settings;
    const link = `${url.href}baskets/${basket}`;
    if (item?.kind === 'not paid') return apology(NOT_PAID, venue, link);
    if (item?.kind === 'not refunded') {
      return apology(notRefunded(item.cents, await this.catalog.recent()), venue, link);
    }
    const isRepaired = key.startsWith(`${basket}-restored-`);
    if (item?.kind === 'called off') {
      // The mail names the amount, so it waits for the last refund.
      const isRunning = ({ pools }: Season) => pools.get(item.pool)?.called_off === 'running';
      if (isRunning(await this.catalog.recent())) return 'later';
      if (isRunning(await this.catalog.read())) return 'later';
    }
    const isRefunded = await this.refunds.coversWhole(basket);
    if (isRefunded && item) return undefined;
    const mayBeUnsold = key === basket || item?.kind === 'called off';
    if (mayBeUnsold && !(await this.records.confirmations.get(basket))) {
      const checkout = await this.sales.checkout(basket);
      if (hasEnded(checkout)) {
        if (!item && !isRefunded) return 'later'; // The debt comes just after the mail's record.
        return apology(ending(checkout, isRefunded, await this.catalog.read()), venue, link);
      }
    }
    if (isRefunded) return apology(AFTER_RESTORE.lost, venue, link);
    const { history, checkout, stored, differs } = await this.sales.compare(basket);
    if (history.unclear && (isRepaired || !checkout)) {
      return apology(AFTER_RESTORE.unclear, venue, link);
    }
    const tickets =
      checkout && (history.unclear || !differs) ? await this.tickets.of(checkout) : [];
    if (tickets.length === 0) throw new Error('it waits for its repair after a restore');

    const season = await this.catalog.recent();
    const [words, ...texts] = isRepaired ? AFTER_RESTORE.repaired : ['Your tickets'];
    const headline = item
      ? headlineOf(item, tickets, stored, history.cancellations, season)
      : ([subjectOf(words, tickets), ...texts] as const);
    if (!headline) return undefined;
    const shown = await this.codes.forMail(basket, tickets);
    const withheld = shown.tickets.find(({ state, code }) => state === 'valid' && !code);
    if (withheld) await this.reportWithheld(basket, withheld.order_number, 'may be wrong');
    else await this.records.problems.delete(`${basket}-code`);
    return letter(headline, shown.tickets, season, venue, link + shown.query);
  }

  private async reportWithheld(basket: string, order: number, fault: string): Promise<void> {
    const why = `a new code of order ${order} is not mailed: its address ${fault}.`;
    const advice = `Unless the buyer has the code, ask for the address, and ${resend(basket)}`;
    await report(this.records, `${basket}-code`, `${why}\n${advice}`);
  }
}

const resend = (basket: string) =>
  `run in clients/typescript: SHOP_DATA=DIRECTORY node example/resend.ts ${basket} ADDRESS`;

/** The code of RFC 3463 in a server's answer, such as 5.1.1. */
const statusOf = (response = '') => /^\d{3}[ -]#?([45]\.\d+\.\d+)(?!\S)/.exec(response)?.[1] ?? '';

/**
 * Whether the shop should give up, because the mailbox does not exist or the basket is archived.
 * Status 550 alone does not show that: many servers refuse the shop itself only after it has named
 * the recipient.
 */
function isFinal(error: unknown): boolean {
  if (error instanceof PlaceLostError) return false;
  if (error instanceof StoreError) return error.details?.code === 410;
  const { command, response = '' } = error as NodemailerError;
  // The words in an address, a host name or the name of Postfix's table do not say who is at fault,
  // so the check ignores them.
  const words = response.replace(/\S+[@.]\S+|relay recipient table/gi, '');
  const isUnknown = statusOf(response)
    ? /^5\.1\.(1|2|3|6|10)$/.test(statusOf(response))
    : /^550.*(user unknown|(unknown|no such) (user|mailbox|recipient))/i.test(words);
  return command === 'RCPT TO' && isUnknown && !/sender|relay/i.test(words);
}

function nextStep(error: unknown, basket: string): string {
  const next = isFinal(error) ? 'The shop has given up.' : 'The shop tries again.';
  if (!(error as NodemailerError).command) return next;
  const advice = `If the buyer's address is wrong, ${resend(basket)}`;
  return isFinal(error) ? `${next}\n${advice}` : `${next} ${ADVICE}\n${advice}`;
}

/**
 * Describes an error without the server's text. That text can contain the address or the password,
 * which must not reach a log file.
 */
function describe(error: unknown): string {
  const { command, response, responseCode, message } = error as NodemailerError;
  if (!response) return message;
  const codes = `${responseCode ?? 'no code'} ${statusOf(response)}`.trim();
  return `the mail server has answered ${command} with ${codes}`;
}
