// Mails the tickets. A mail is first a record in the outbox, and stays there until it is sent. So a
// crash loses no mail, though one right after the sending repeats it.

import { createHash } from 'node:crypto';
import { createTransport, type NodemailerError, type SendMailOptions } from 'nodemailer';
import { StoreError } from 'toystore-client';
import { basketsOf } from './buyers.js';
import type { Programme } from './programme.js';
import { report, workOff, type Records } from './records.js';
import type { Refunds } from './refunds.js';
import type { Sales } from './sales.js';
import { apology, letter } from './ticket-views.js';
import type { Tickets } from './tickets.js';
import { HttpError } from './web.js';

/** Without a limit, a buyer could flood any address. */
const MOST_COPIES = 5;

export interface MailSettings {
  /** Such as smtps://user:password@mail.example. Without it, each mail becomes a file. */
  server: string | undefined;
  from: string;
  /** The address of the shop. */
  url: URL;
  programme: Programme;
}

export class Mailer {
  private readonly server;

  constructor(
    private readonly sales: Sales,
    private readonly refunds: Refunds,
    private readonly tickets: Tickets,
    private readonly records: Records,
    private readonly settings: MailSettings,
  ) {
    this.server = settings.server ? createTransport(settings.server) : undefined;
  }

  /** The buyer may correct the address. A form that is sent twice causes one mail. */
  async sendCopy(basket: string, address: string, formKey: string): Promise<void> {
    const { addresses, outbox, sent } = this.records;
    const key = `${basket}-copy-${formKey}`;
    const copies = new Set([key, ...(await outbox.keys()), ...(await sent.keys())]);
    if ([...copies].filter((one) => one.startsWith(`${basket}-copy-`)).length > MOST_COPIES) {
      throw new HttpError(429, 'We have sent these tickets often. Print them, or ask the seller.');
    }
    await addresses.set(basket, address);
    await outbox.insert(key, basket);
  }

  /** Anybody can ask for this, so each basket gets at most one such mail in an hour. */
  async sendLost(address: string): Promise<void> {
    const { confirmations, outbox } = this.records;
    const hour = Math.floor(Date.now() / 3_600_000);
    for (const basket of await basketsOf(this.records, address)) {
      if (await confirmations.get(basket)) await outbox.insert(`${basket}-lost-${hour}`, basket);
    }
  }

  sendOutbox(): Promise<never> {
    return workOff(this.records.outbox, (key) => this.tryToSend(key));
  }

  async tryToSend(key: string): Promise<void> {
    const { addresses, outbox, sent, mails, problems, repairs } = this.records;
    const basket = await outbox.get(key);
    if (!basket || (await repairs.get(basket))) return;
    if (!(await sent.get(key))) {
      try {
        await this.send(key, basket);
        await problems.delete(`${key}-mail`);
      } catch (error) {
        const next = isFinal(error) ? 'The shop has given up.' : 'The shop tries again.';
        const why = `the tickets of basket ${basket} are not mailed: ${describe(error)}\n${next}`;
        await report(this.records, `${key}-mail`, why);
        if (!isFinal(error)) return;
      }
      await sent.insert(key, new Date().toISOString());
    }
    if (!(await addresses.get(basket))) await mails.purge(basket); // It was erased meanwhile.
    await outbox.delete(key);
  }

  private async send(key: string, basket: string): Promise<void> {
    const { from, programme } = this.settings;
    const address = await this.records.addresses.get(basket);
    if (!address) return;
    const mail: SendMailOptions = {
      ...(await this.content(key, basket)),
      // As objects, names and addresses are never parsed as lists.
      from: { name: programme.venue, address: from },
      to: { name: '', address },
      // A repetition has the same id, so that a mail program can hide it. The key is a secret.
      messageId: `<${createHash('sha256').update(key).digest('base64url')}@${from.split('@')[1]}>`,
    };
    if (this.server) return void (await this.server.sendMail(mail));
    const writer = createTransport({ streamTransport: true, buffer: true });
    const { message } = await writer.sendMail(mail);
    await this.records.mails.set(key, (message as Buffer).toString());
  }

  private async content(key: string, basket: string): Promise<SendMailOptions> {
    const { url, programme } = this.settings;
    const link = `${url.href}baskets/${basket}`;
    if (await this.refunds.coversWhole(basket)) return apology('lost', programme, link);
    const isNews = key.startsWith(`${basket}-restored-`);
    const { history, checkout, differs } = await this.sales.compare(basket);
    if (history.unclear && (isNews || !checkout)) return apology('unclear', programme, link);
    const tickets =
      checkout && (history.unclear || !differs) ? await this.tickets.of(checkout) : [];
    if (tickets.length === 0) throw new Error('it waits for its repair after a restore');
    return letter(tickets, programme, link, isNews);
  }
}

/** Whether the server refuses this recipient for good, or the basket is archived. */
function isFinal(error: unknown): boolean {
  if (error instanceof StoreError) return error.details?.code === 410;
  const { command, responseCode = 0 } = error as NodemailerError;
  return command === 'RCPT TO' && responseCode >= 500;
}

/** A server's answer can repeat the address, which must reach no log. */
function describe(error: unknown): string {
  const { command, response, responseCode, message } = error as NodemailerError;
  return response ? `the mail server has answered ${command} with ${responseCode}` : message;
}
