package main

import "peerlab"

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

// Rumor is the message that spreads through the network.
type Rumor struct {
	// ID uniquely identifies the rumor across the network.
	ID      string
	Payload peerlab.Data
	// TTL is the remaining hops, including this one, from 1 to 255. At 1, the receiver doesn't forward it.
	TTL int
}

// Have announces the IDs of rumors that the sender has. It's used for repair.
type Have struct{ IDs []string }

// Want requests rumors by ID. It's used for repair.
type Want struct{ IDs []string }

// Publish is the command that publishes a new rumor from this node.
type Publish struct {
	ID      string
	Payload peerlab.Data
}

func (Rumor) Type() string   { return "rumor" }
func (Have) Type() string    { return "have" }
func (Want) Type() string    { return "want" }
func (Publish) Type() string { return "publish" }

// Delivered is the detail of the "delivered" report.
type Delivered struct {
	ID      string
	Payload peerlab.Data
}

// Duplicate is the detail of the "duplicate" report.
type Duplicate struct{ ID string }

type Options struct {
	// Fanout is the number of neighbors to forward each new rumor to.
	Fanout int
	// TTL is the maximum number of hops that a rumor can travel.
	TTL int
	// RepairInterval is the time between repair rounds. 0 disables repair.
	RepairInterval peerlab.Millis
	// RepairRounds is the number of rounds in which a node announces a rumor after receiving it.
	RepairRounds int
}

func init() {
	peerlab.RegisterMessages(Rumor{}, Have{}, Want{})
	peerlab.RegisterCommands(Publish{})
	peerlab.Export("Gossip", NewGossip)
}

// main never runs, because the simulator calls your handlers directly.
func main() {}

// ── Your code ────────────────────────────────────────────────────────────────────────────────────

type Gossip struct {
	peerlab.Defaults
	host    *peerlab.Host
	options Options
}

func NewGossip(host *peerlab.Host, options Options) *Gossip {
	return &Gossip{host: host, options: options}
}

func (g *Gossip) OnCommand(command peerlab.Command) {
	// TODO: This node is the publisher of a new rumor, command.(Publish).
}

func (g *Gossip) OnMessage(from peerlab.Address, message peerlab.Message) {
	// TODO: A neighbor has sent a message.
}

func (g *Gossip) OnTimer(name string) {
	// TODO (stretch): A timer that you set has fired.
}
