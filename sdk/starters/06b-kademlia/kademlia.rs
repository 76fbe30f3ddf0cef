#![allow(unused_variables)] // Remove this line once you have filled in the code below.

#[macro_use] // Provides export!, and makes println! and dbg! appear in Peerlab's output.
extern crate peerlab;

use peerlab::{Address, Bytes, Millis, Protocol, Requests, Rpc};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

/// A node ID or key as big-endian bytes. All IDs in a network have the same length.
pub type Id = Bytes;

/// A node's ID and address. The same ID at a different address is a different contact.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Contact {
    pub id: Id,
    pub address: Address,
}

/// In a request or a response, `sender` is the ID of the node that sent it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Request {
    /// A liveness check.
    Ping { sender: Id },
    /// Requests the contacts closest to `target`.
    FindNode { sender: Id, target: Id },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Response {
    Pong {
        sender: Id,
    },
    /// The responder's k closest contacts to the target, excluding the requester. There can be up to 100.
    Nodes {
        sender: Id,
        contacts: Vec<Contact>,
    },
}

#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Command {
    /// Starts a lookup for the k nodes closest to `target`.
    Lookup { target: Id },
}

/// The events that you pass to `host.report`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Report {
    /// `target` is in hex, as returned by `target.to_string()`.
    Lookup {
        target: String,
        closest: Vec<Address>,
    },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Options {
    /// This node's ID.
    pub id: Id,
    /// The size of a k-bucket, of your responses, and of a lookup's result.
    pub k: usize,
    /// The maximum number of concurrent requests per lookup.
    pub alpha: usize,
    /// The initial contacts, least recently seen first. There are at most k per bucket.
    pub contacts: Vec<Contact>,
    /// The timeout for each attempt, used by `Requests`.
    pub timeout: Millis,
    /// The maximum number of times to send a request, used by `Requests`.
    pub attempts: u32,
}

type Message = Rpc<Request, Response>;
type Host = peerlab::Host<Message>;

export! {
    Kademlia,
    "xorDistance" => |a: Id, b: Id| xor_distance(&a, &b),
    "compareDistance" => |target: Id, a: Id, b: Id| compare_distance(&target, &a, &b) as i8,
    "commonPrefixLength" => |a: Id, b: Id| common_prefix_length(&a, &b),
    "closestContacts" => |all: Vec<Contact>, to: Id, count: usize| closest_contacts(&all, &to, count),
}

// ── Your code: XOR distance and the Kademlia node ────────────────────────────────────────────────

/// Returns the XOR distance between two IDs, computed byte by byte.
pub fn xor_distance(a: &Id, b: &Id) -> Bytes {
    Bytes::default() // TODO
}

/// Returns `Less` if `a` is closer to the target than `b`, and `Greater` if it's farther.
pub fn compare_distance(target: &Id, a: &Id, b: &Id) -> Ordering {
    Ordering::Equal // TODO
}

/// Returns the number of leading bits that two IDs share, which is the k-bucket index.
pub fn common_prefix_length(a: &Id, b: &Id) -> usize {
    0 // TODO
}

/// Returns up to `count` contacts, closest to the target first.
pub fn closest_contacts(contacts: &[Contact], target: &Id, count: usize) -> Vec<Contact> {
    Vec::new() // TODO
}

/// Why you sent a request. `Requests` gives it back when the request completes or times out.
#[derive(Debug, Serialize)]
pub struct Query {
    pub contact: Contact,
    // TODO: Add what you need to continue, such as which lookup the request belongs to.
}

#[derive(Serialize)]
pub struct Kademlia {
    options: Options,
    /// Sends requests with retries: `self.requests.ask(host, address, request, query)`.
    requests: Requests<Request, Query>,
}

impl Protocol for Kademlia {
    type Message = Message;
    type Command = Command;
    type Options = Options;

    fn new(options: Options) -> Self {
        let requests = Requests::new(options.timeout, options.attempts);
        Self { options, requests }
    }

    fn on_start(&mut self, host: &Host) {
        // TODO: The node starts out knowing options.contacts.
    }

    fn on_command(&mut self, host: &Host, Command::Lookup { target }: Command) {
        // TODO: Find the k nodes closest to the target, and report them with Report::Lookup.
    }

    fn on_message(&mut self, host: &Host, from: Address, message: Message) {
        match message {
            Rpc::Request(id, request) => {
                // TODO: Respond with self.requests.reply(host, from, id, response), and update the
                // routing table.
            }
            Rpc::Reply(reply) => {
                if let Some((query, response)) = self.requests.on_reply(host, from, reply, is_valid)
                {
                    self.on_done(host, query, Some(response));
                }
            }
        }
    }

    fn on_timer(&mut self, host: &Host, name: &str) {
        if let Some(query) = self.requests.on_timer(host, name) {
            self.on_done(host, query, None);
        }
    }
}

impl Kademlia {
    /// Called once for each request, with `None` if it timed out.
    fn on_done(&mut self, host: &Host, query: Query, response: Option<Response>) {
        // TODO: Update the routing table, and continue the lookup.
    }
}

/// Decides whether to accept a response. One that you reject is reported and treated as lost.
fn is_valid(request: &Request, response: &Response) -> bool {
    true // TODO (stretch tasks): Check the kind of response, the IDs, and the number of contacts.
}
