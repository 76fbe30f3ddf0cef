#[macro_use] // Provides export!, and makes println! and dbg! appear in Peerlab's output.
extern crate peerlab;

use peerlab::{Address, Data, Millis, Protocol};
use serde::{Deserialize, Serialize};

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Message {
    Rumor(Rumor),
    /// Announces the IDs of rumors that the sender has. Used for repair.
    Have {
        ids: Vec<String>,
    },
    /// Requests rumors by ID. Used for repair.
    Want {
        ids: Vec<String>,
    },
}

/// The message that spreads through the network.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Rumor {
    /// Uniquely identifies the rumor across the network.
    pub id: String,
    pub payload: Data,
    /// Remaining hops, including this one, from 1 to 255. At 1, the receiver doesn't forward it.
    pub ttl: u32,
}

#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Command {
    /// Publishes a new rumor from this node.
    Publish { id: String, payload: Data },
}

/// The events that you pass to `host.report`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Report {
    Delivered { id: String, payload: Data },
    Duplicate { id: String },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Options {
    /// Number of neighbors to forward each new rumor to.
    pub fanout: usize,
    /// Maximum number of hops that a rumor can travel.
    pub ttl: u32,
    /// Interval between repair rounds. 0 disables repair.
    pub repair_interval: Millis,
    /// Number of repair rounds in which a node announces a rumor after receiving it.
    pub repair_rounds: u32,
}

type Host = peerlab::Host<Message>;

// ── Your code ────────────────────────────────────────────────────────────────────────────────────

#[derive(Serialize)]
pub struct Gossip {
    options: Options,
}

#[allow(unused_variables)] // Remove this line once you have filled in the code below.
impl Protocol for Gossip {
    type Message = Message;
    type Command = Command;
    type Options = Options;

    fn new(options: Options) -> Self {
        Self { options }
    }

    fn on_command(&mut self, host: &Host, Command::Publish { id, payload }: Command) {
        // TODO: This node is the publisher of a new rumor.
    }

    fn on_message(&mut self, host: &Host, from: Address, message: Message) {
        // TODO: A neighbor has sent a message.
    }

    fn on_timer(&mut self, host: &Host, name: &str) {
        // TODO (stretch): A timer that you set has fired.
    }
}

export!(Gossip);
